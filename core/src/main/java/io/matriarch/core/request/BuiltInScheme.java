package io.matriarch.core.request;

/** The schemes that can be evaluated from the id string alone. */
enum BuiltInScheme implements AclScheme {
    /** {@code user:hash}, with exactly one colon and both parts non-empty. */
    DIGEST {
        @Override
        public boolean isWellFormed(String id) {
            int colon = id.indexOf(':');
            return colon > 0 && colon < id.length() - 1 && id.indexOf(':', colon + 1) < 0;
        }

        @Override
        public String userOf(String identity) {
            int colon = identity.indexOf(':');
            return colon < 0 ? identity : identity.substring(0, colon);
        }
    },

    /** An address, or {@code address/bits}. */
    IP {
        @Override
        public boolean isWellFormed(String id) {
            return IpPattern.parse(id) != null;
        }

        @Override
        public boolean matches(String entry, String identity) {
            IpPattern pattern = IpPattern.parse(entry);
            return pattern != null && pattern.matches(identity);
        }

        /** An IP address does not authenticate a client. */
        @Override
        public boolean isAuthenticated() {
            return false;
        }
    }
}
