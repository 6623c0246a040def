package io.matriarch.server.config;

import io.matriarch.core.quorum.QuorumGroups;
import io.matriarch.server.config.Problem.Kind;
import io.matriarch.wire.ServerId;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads and validates the lines {@code group.N=a:b:c} and {@code weight.N=w} (ELECTION-5.3). */
final class GroupLines {
    private static final int MAX_PROBLEMS_PER_GROUP = 5;
    /** Keeps sums of weights far from overflow. */
    private static final long MAX_WEIGHT = Integer.MAX_VALUE;

    private final Map<ServerId, MemberConfig> members = new TreeMap<>();
    /** The keys of all lines, including server lines that could not be parsed. */
    private final Set<String> keys = new TreeSet<>();

    private final Settings settings;
    private final Map<ServerId, Setting> groupOf = new TreeMap<>();
    private final SortedMap<Long, Set<ServerId>> groups = new TreeMap<>();
    private final SortedMap<ServerId, Long> weights = new TreeMap<>();
    private boolean isEachGroupRead = true;
    private int errors;

    GroupLines(Collection<MemberConfig> members, Settings settings) {
        members.forEach(member -> this.members.put(member.sid(), member));
        this.settings = settings;
    }

    /** Returns the groups that the lines define, or null if there are none or they are invalid. Server lines are skipped. */
    @Nullable
    QuorumGroups read() {
        Setting firstGroup = null;
        Setting firstWeight = null;
        settings.memberSettings().forEach(setting -> keys.add(setting.key()));
        for (Setting setting : settings.memberSettings()) {
            if (setting.key().startsWith("group.")) {
                firstGroup = firstGroup == null ? setting : firstGroup;
                readGroup(setting);
            } else if (setting.key().startsWith("weight.")) {
                firstWeight = firstWeight == null ? setting : firstWeight;
                readWeight(setting);
            } else if (!setting.key().startsWith("server.")) {
                refuse(setting, "the key must be group.N or weight.N, where N is a number");
            }
        }
        if (firstGroup == null) {
            if (firstWeight != null) {
                refuse(
                        firstWeight,
                        "has no effect without groups; add group lines that list every"
                                + " participant, or remove this line");
            }
            return null;
        }
        if (isEachGroupRead) {
            checkEveryParticipantIsGrouped(firstGroup);
        }
        QuorumGroups read = new QuorumGroups(groups, weights);
        if (errors == 0 && groups.values().stream().allMatch(group -> read.weightOf(group) == 0)) {
            refuse(
                    firstGroup,
                    "every group has weight 0, so no quorum is possible; give at least one"
                            + " participant a weight above 0");
        }
        return errors == 0 ? read : null;
    }

    private void readGroup(Setting setting) {
        Long number = numberOf(setting, "group.");
        Set<ServerId> sids = new TreeSet<>();
        int known = errors;
        for (String part : setting.value().replaceFirst(":+$", "").split(":", -1)) {
            if (errors - known == MAX_PROBLEMS_PER_GROUP) {
                isEachGroupRead = false;
                return;
            }
            try {
                ServerId sid = new ServerId(Long.parseLong(part.strip()));
                if (canJoinGroup(setting, sid)) {
                    sids.add(sid);
                }
            } catch (NumberFormatException e) {
                refuse(setting, "must be a colon-separated list of server ids, such as 1:2:3");
                isEachGroupRead = false;
                return;
            }
        }
        if (number != null) {
            groups.put(number, sids);
        }
    }

    private boolean canJoinGroup(Setting setting, ServerId sid) {
        MemberConfig member = members.get(sid);
        Setting earlier = groupOf.putIfAbsent(sid, setting);
        if (!hasLine(sid)) {
            refuse(setting, "there is no line server." + sid + "; add it, or remove " + sid + " from this group");
        } else if (member != null && !member.isParticipant() && !keys.contains("weight." + sid)) {
            // Compat: ZooKeeper accepts an observer in a group only if it has a weight.
            refuse(setting, "server " + sid + " is an observer and does not vote; remove it from this" + " group");
        } else if (earlier != null) {
            refuse(
                    setting,
                    "server " + sid + " is already in " + earlier.key() + " on line " + earlier.line()
                            + "; a server can be in only one group");
        } else {
            return true;
        }
        return false;
    }

    private void refuse(Setting setting, String detail) {
        errors++;
        settings.report(Kind.MEMBERSHIP, setting.key(), detail);
    }

    private boolean hasLine(ServerId sid) {
        return keys.contains("server." + sid);
    }

    private void readWeight(Setting setting) {
        Long sid = numberOf(setting, "weight.");
        if (sid == null) {
            return;
        }

        if (!hasLine(new ServerId(sid))) {
            settings.report(Kind.WARNING, setting, "there is no line server." + sid + "; add it or remove this line");
        }
        long weight = weightIn(setting.value());
        if (weight < 0) {
            refuse(setting, "must be a whole number from 0 to " + MAX_WEIGHT);
        } else {
            weights.put(new ServerId(sid), weight);
        }
    }

    /** Returns the weight, or -1 if the text is not a valid weight. */
    private static long weightIn(String text) {
        try {
            long weight = Long.parseLong(text);
            return weight <= MAX_WEIGHT ? weight : -1;
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    private void checkEveryParticipantIsGrouped(Setting firstGroup) {
        for (MemberConfig member : members.values()) {
            if (member.isParticipant() && !groupOf.containsKey(member.sid())) {
                refuse(
                        firstGroup,
                        "server " + member.sid()
                                + " is in no group; put every participant in a group, with weight 0 if its vote should not"
                                + " count");
            }
        }
    }

    private @Nullable Long numberOf(Setting setting, String prefix) {
        try {
            return Long.parseLong(setting.key().substring(prefix.length()));
        } catch (NumberFormatException e) {
            refuse(setting, "the suffix after '" + prefix + "' must be a number");
            return null;
        }
    }
}
