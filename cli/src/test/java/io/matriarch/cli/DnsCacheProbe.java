package io.matriarch.cli;

/** Prints how many seconds this JVM caches successful and failed DNS lookups. Requires access to the package {@code sun.net}. */
final class DnsCacheProbe {
    private DnsCacheProbe() {}

    public static void main(String[] arguments) throws ReflectiveOperationException {
        Class<?> policy = Class.forName("sun.net.InetAddressCachePolicy");
        System.out.print(policy.getMethod("get").invoke(null) + " "
                + policy.getMethod("getNegative").invoke(null));
    }
}
