/*
 * A model of Matriarch's departures from FastLeaderElection (docs/internals/protocol/election.md), with enough of Zab to state agreement.
 * check.sh runs it. docs/internals/testing.md describes the bounds and what the model leaves out.
 *
 * Departures:
 *   - The final wait has any length, including none. This covers ELECTION-F1 to ELECTION-F3.
 *   - Decisions are tentative, a hopeless leader steps down, and a joining server counts itself (ELECTION-F6 to ELECTION-F8).
 *   - A connected voter holds its decision, and a candidate leads once a quorum has connected (ELECTION-F11, ELECTION-F12).
 *   - A leader transfers leadership without an election. A follower may miss the transfer.
 *   - A leader offers an epoch before it has stored that epoch (ZAB-R1, ZAB-R2).
 *
 * Only the latest notification matters (ELECTION-1.6), so receiving one is modeled as reading the sender's current vote at an
 * arbitrary time. The result stays in the receiver's tally and becomes outdated there.
 *
 * Properties, each an assertion on a variable of that name:
 *   oneLeaderPerEpoch   no two leaders are established in one epoch
 *   noWriteLost         an established leader has the committed write
 *   oneDeclaration      one leader is declared, and at most one more per crash (without transfers, early timers and restarts)
 *   noTimerNeeded       the election ends without waiting for a hold or a timeout (without transfers, early timers and restarts)
 *   progress            when nothing more can happen, all running servers serve under one leader
 *   bounded             rounds and epochs stay below LIMIT; together with the search for cycles, this excludes livelock
 */

#ifndef N
#define N 3 /* servers, at most 5 */
#endif
#ifndef ABSENT
#define ABSENT 0 /* servers that never run */
#endif
#ifndef CRASHES
#define CRASHES 0 /* more than one requires RESTARTS */
#endif
#ifndef RESTARTS
#define RESTARTS 0 /* 1: a crashed server restarts */
#endif
#ifndef TRANSFERS
#define TRANSFERS 0
#endif
#ifndef EARLY_TIMERS
#define EARLY_TIMERS 0 /* timers that fire although a message is in flight; the others all fire when nothing else can happen */
#endif
#ifndef HISTORIES
#define HISTORIES 0 /* 1: any subset of the servers starts with one more write in its log */
#endif
#define LIMIT 12

/* Mutations. Each breaks one rule, and a property must fail. */
#define VOTER_DOES_NOT_HOLD 1
#define CANDIDATE_LEADS_ON_VOTES 2
#define CANDIDATE_CANNOT_RELEASE 3
#define DEAD_CANDIDATE_IS_KEPT 4
#define SUCCESSOR_SKIPS_DISCOVERY 5
#define HISTORY_IS_IGNORED 6
#define JOINS_WITHOUT_LEADER_WORD 7
#ifndef MUTATION
#define MUTATION 0
#endif

/* Roles. The last four are the phases of a leader. */
#define DOWN 0
#define LOOKING 1
#define DESIGNATED 2 /* connects to the successor of a transfer */
#define FOLLOWING 3
#define PROMISES 4
#define DISCOVERY 5
#define SYNCHRONIZATION 6
#define ESTABLISHED 7

#define NOBODY 7

typedef Server {
    unsigned role : 3;
    unsigned round : 4;
    unsigned leader : 3 = NOBODY; /* the decision */
    unsigned reservedFor : 3 = NOBODY;
    unsigned acceptedEpoch : 4;
    unsigned currentEpoch : 4;
    unsigned epoch : 4; /* of a leader */
    unsigned supporters : 5; /* of a candidate: the last seen votes for it; of a leader: the voters that it has not given up */
    unsigned connected : 5; /* the senders of FOLLOWERINFO, including closed connections that were not noticed yet */
    unsigned acks : 5; /* of the leader's current phase */
    bit hasWrite;
    bit isLinked; /* has an open connection to its leader */
    bit isHeld;
    bit isByLeaderWord;
    byte vote /* a history and a server id, ordered as in ELECTION-3.3 */
};

Server s[N];
byte successor = NOBODY; /* named by a leader that has sent "go" */
byte predecessor = NOBODY;
byte crashes, transfers, earlyTimers, declarations;
short establishedEpochs;
bit isCommitted;
hidden byte k, highest, due;
hidden byte oneLeaderPerEpoch, noWriteLost, oneDeclaration, noTimerNeeded, progress, bounded;

#define IS_UNDISTURBED (TRANSFERS + EARLY_TIMERS + RESTARTS == 0)
#define BIT(i) (1 << (i))
#define HAS(set, i) (((set) >> (i)) & 1)
#define IS_QUORUM(set) (2 * (HAS(set, 0) + HAS(set, 1) + HAS(set, 2) + HAS(set, 3) + HAS(set, 4)) > N)
#define SET_OF(P, x) (P(0, x) | (P(1, x) << 1) | (P(2, x) << 2) | ((N > 3 && P(3 % N, x)) << 3) | ((N > 4 && P(4 % N, x)) << 4))

#define HISTORY(i) (MUTATION == HISTORY_IS_IGNORED -> 0 : 2 * s[i].currentEpoch + s[i].hasWrite)
#define OWN_VOTE(i) (8 * HISTORY(i) + (i))
#define CANDIDATE(i) (s[i].vote % 8)
#define LEADS(i) (s[i].role >= PROMISES)
#define LISTENS(i) (LEADS(i) || (s[i].role == LOOKING && CANDIDATE(i) == (i) && IS_QUORUM(s[i].supporters)))
#define PROMISED(i, l) (s[i].acceptedEpoch - (s[i].reservedFor == (l)))
#define IS_LINKED(i, l) (s[i].isLinked && s[i].leader == (l))
#define HAS_WRITE(i, unused) (s[i].hasWrite)
#define SAME_VOTE(j, i) (s[j].role == LOOKING && s[j].round == s[i].round && s[j].vote == s[i].vote)
#define BACKS(j, l) (((s[j].role == FOLLOWING || LEADS(j)) && s[j].leader == (l)) || SAME_VOTE(j, l))

/* --- role changes --------------------------------------------------------------------------------------------------------------- */

inline closePort(i) {
    for (k : 0 .. N - 1) {
        if
        :: IS_LINKED(k, i) -> s[k].isLinked = 0
        :: else
        fi
    }
    s[i].connected = 0
}

/* Ends a role or a vote. */
inline reset(i) {
    closePort(i);
    s[i].leader = NOBODY;
    s[i].isLinked = 0;
    s[i].isHeld = 0;
    s[i].isByLeaderWord = 0;
    s[i].supporters = 0;
    s[i].acks = 0;
    s[i].epoch = 0;
    if
    :: predecessor == i -> predecessor = NOBODY; successor = NOBODY
    :: else
    fi
}

/* Completes a new leader's fsync. Only a crash can lose that write. */
inline storeEpoch(i) {
    if
    :: s[i].role == DISCOVERY -> s[i].acceptedEpoch = s[i].epoch; s[i].reservedFor = NOBODY
    :: s[i].role == SYNCHRONIZATION -> s[i].currentEpoch = s[i].epoch
    :: else
    fi
}

inline look(i) {
    storeEpoch(i);
    reset(i);
    bounded = s[i].round < LIMIT;
    assert(bounded);
    s[i].role = LOOKING;
    s[i].round++;
    s[i].vote = OWN_VOTE(i);
    s[i].supporters = BIT(i)
}

/* A new leader stops counting on a voter, and steps down if no quorum remains (ELECTION-F7). */
inline giveUp(l, voter) {
    s[l].supporters = s[l].supporters & ~BIT(voter);
    if
    :: !IS_QUORUM(s[l].supporters) -> look(l)
    :: else
    fi
}

inline lead(i) {
    declarations = declarations + IS_UNDISTURBED;
    oneDeclaration = declarations <= 1 + crashes;
    assert(oneDeclaration);
    s[i].role = PROMISES;
    s[i].leader = i;
    s[i].isHeld = 0;
    s[i].supporters = BIT(N) - 1
}

inline establish(i) {
    oneLeaderPerEpoch = !HAS(establishedEpochs, s[i].epoch);
    assert(oneLeaderPerEpoch);
    noWriteLost = s[i].hasWrite || !isCommitted;
    assert(noWriteLost);
    establishedEpochs = establishedEpochs | BIT(s[i].epoch);
    isCommitted = s[i].hasWrite;
    s[i].role = ESTABLISHED;
    s[i].acks = 0;
    s[i].supporters = 0
}

/* Handles "go": reserves the next epoch for the successor, and leads or joins it. */
inline designate(i) {
    highest = successor;
    reset(i);
    s[i].acceptedEpoch++;
    s[i].reservedFor = highest;
    s[i].vote = 8 * HISTORY(i) + highest;
    if
    :: highest == i && MUTATION == SUCCESSOR_SKIPS_DISCOVERY ->
        lead(i);
        s[i].epoch = s[i].acceptedEpoch;
        establish(i)
    :: highest == i && MUTATION != SUCCESSOR_SKIPS_DISCOVERY -> lead(i)
    :: else -> s[i].role = DESIGNATED; s[i].leader = highest
    fi
}

/* --- steps that involve a second server ----------------------------------------------------------------------------------------- */

#define me s[i]
#define its s[me.leader % N]
#define IS_AHEAD(j) (s[j].role == LOOKING && (s[j].round > me.round || (s[j].round == me.round && s[j].vote > me.vote)))
#define DEFERS(j) (me.isHeld && (j != CANDIDATE(i) || MUTATION == CANDIDATE_CANNOT_RELEASE))
#define IS_LOST(j) (s[j].role == DOWN || (s[j].role == LOOKING && CANDIDATE(j) != i) \
    || ((s[j].role == FOLLOWING || LEADS(j)) && s[j].leader != i))
/* A server with a newer history retries until the leader leaves discovery. Only the first attempt is modeled. */
#define IS_REJECTED_BY(j) (s[j].role <= DISCOVERY && HISTORY(i) > HISTORY(j) && !HAS(s[j].supporters, i))
/* Each switch between two leaders takes a notification. The model has no fairness, so it switches only toward the higher vote. */
#define MAY_SWITCH_TO(j) (!me.isByLeaderWord || !LEADS(me.leader % N) || OWN_VOTE(j) > OWN_VOTE(me.leader % N))
#define CLAIMS_TO_LEAD(j) (LEADS(j) || (MUTATION == JOINS_WITHOUT_LEADER_WORD && j != i && LISTENS(j)))
#define IS_COUNTING (me.role == LOOKING && me.leader == NOBODY)

inline stepsWith(j) {
    if
    /* A better vote or a newer round (ELECTION-3.6, ELECTION-F6). */
    :: d_step {
        j < N && me.role == LOOKING && IS_AHEAD(j % N) && !DEFERS(j) ->
        if
        :: me.isByLeaderWord && me.leader != j
        :: else -> reset(i)
        fi;
        me.vote = (s[j % N].round > me.round && OWN_VOTE(i) > s[j % N].vote -> OWN_VOTE(i) : s[j % N].vote);
        me.round = s[j % N].round;
        me.supporters = (me.isByLeaderWord -> 0 : BIT(i) | (me.vote == s[j % N].vote) << j)
    }
    /* A vote for this server's candidate. */
    :: d_step {
        j < N && IS_COUNTING && SAME_VOTE(j % N, i) && !HAS(me.supporters, j) ->
        me.supporters = me.supporters | BIT(j)
    }
    /* A supporter has moved on or is down. A candidate without a quorum ends its hold. */
    :: d_step {
        j < N && IS_COUNTING && !SAME_VOTE(j % N, i) && HAS(me.supporters, j) &&
            (!IS_AHEAD(j % N) || DEFERS(j)) ->
        me.supporters = me.supporters & ~BIT(j);
        if
        :: !IS_QUORUM(me.supporters) -> me.isHeld = 0; closePort(i)
        :: else
        fi
    }
    /* A leader that a quorum backs. This server counts itself unless it holds an agreement (ELECTION-3.8, ELECTION-F8). */
    :: d_step {
        j < N && me.role == LOOKING && CLAIMS_TO_LEAD(j % N) && me.leader != j && !IS_REJECTED_BY(j % N) && MAY_SWITCH_TO(j % N) &&
            IS_QUORUM(SET_OF(BACKS, j % N) | (!me.isHeld && HISTORY(i) <= HISTORY(j % N)) << i) ->
        reset(i);
        me.leader = j;
        me.isByLeaderWord = 1
    }
    /* The candidate or the leader refuses connections (ELECTION-F2). */
    :: d_step {
        j < N && me.role == LOOKING && s[j % N].role == DOWN && (CANDIDATE(i) == j || me.leader == j) &&
            MUTATION != DEAD_CANDIDATE_IS_KEPT ->
        look(i)
    }
    /* A new leader learns that a voter is lost. */
    :: d_step {
        j < N && (me.role == PROMISES || me.role == DISCOVERY) && IS_LOST(j % N) && HAS(me.supporters, j) &&
            !IS_LINKED(j % N, i) ->
        giveUp(i, j)
    }
    /* A closed connection is noticed. */
    :: d_step {
        j < N && HAS(me.connected, j) && !IS_LINKED(j % N, i) ->
        me.connected = me.connected & ~BIT(j)
    }
    /* A transfer starts. The successor has the leader's whole history. */
    :: d_step {
        j < N && transfers < TRANSFERS && me.role == ESTABLISHED && IS_LINKED(j % N, i) && s[j % N].role == FOLLOWING &&
            s[j % N].currentEpoch == me.epoch ->
        transfers++;
        predecessor = i;
        successor = j
    }
    fi
}

/* --- one server ----------------------------------------------------------------------------------------------------------------- */

#define IS_JOINING ((me.role == LOOKING || me.role == DESIGNATED) && me.leader != NOBODY)
#define HAS_TIMER(i, unused) (s[i].isHeld || (s[i].leader != NOBODY && s[i].role != FOLLOWING && s[i].role != ESTABLISHED))

inline fireTimer() {
    if
    :: me.isHeld && me.leader == NOBODY -> lead(i) /* the candidate leads on votes alone */
    :: me.isHeld && me.leader != NOBODY -> me.isHeld = 0
    :: else -> look(i)
    fi
}

proctype server(byte i) {
end:
    do
    :: stepsWith(0)
    :: stepsWith(1)
    :: stepsWith(2)
    :: stepsWith(3)
    :: stepsWith(4)

    /* The final wait ends. */
    :: d_step {
        IS_COUNTING && !me.isHeld && IS_QUORUM(me.supporters) ->
        if
        :: CANDIDATE(i) == i && MUTATION == CANDIDATE_LEADS_ON_VOTES -> lead(i)
        :: CANDIDATE(i) == i && MUTATION != CANDIDATE_LEADS_ON_VOTES -> me.isHeld = 1
        :: else -> me.leader = CANDIDATE(i); me.supporters = 0
        fi
    }
    /* FOLLOWERINFO. The short hold before it is not modeled, because it may expire at any time (ELECTION-F11). */
    :: d_step {
        IS_JOINING && !me.isLinked && LISTENS(me.leader % N) ->
        me.isLinked = 1;
        me.isHeld = me.role == LOOKING && !me.isByLeaderWord && MUTATION != VOTER_DOES_NOT_HOLD;
        its.connected = its.connected | BIT(i);
        its.supporters = its.supporters | (its.role == PROMISES || its.role == DISCOVERY) << i
    }
    /* A quorum has connected (ELECTION-F12). */
    :: d_step {
        IS_COUNTING && me.isHeld && IS_QUORUM(BIT(i) | (me.supporters & me.connected)) -> lead(i)
    }
    /* The candidate reports that it follows another server. */
    :: d_step { me.isHeld && me.leader != NOBODY && its.role == FOLLOWING && MUTATION != CANDIDATE_CANNOT_RELEASE -> me.isHeld = 0 }
    /* The leader that this server wanted to join is looking again. */
    :: d_step {
        me.role == LOOKING && me.isByLeaderWord && its.role == LOOKING ->
        reset(i);
        me.supporters = BIT(i)
    }

    /* Discovery: the leader chooses an epoch. */
    :: d_step {
        me.role == PROMISES && IS_QUORUM(BIT(i) | me.connected) ->
        highest = PROMISED(i, i);
        for (k : 0 .. N - 1) {
            highest = (IS_LINKED(k, i) && PROMISED(k, i) > highest -> PROMISED(k, i) : highest)
        }
        bounded = highest < LIMIT;
        assert(bounded);
        me.epoch = highest + 1;
        me.role = DISCOVERY
    }
    /* The leader's own fsync completes (ZAB-R1, ZAB-R2). */
    :: d_step {
        (me.role == DISCOVERY || me.role == SYNCHRONIZATION) && !HAS(me.acks, i) ->
        storeEpoch(i);
        me.acks = me.acks | BIT(i)
    }
    /* LEADERINFO and ACKEPOCH. */
    :: d_step {
        IS_JOINING && me.isLinked && its.role >= DISCOVERY ->
        if
        :: its.epoch < me.acceptedEpoch -> highest = me.leader; look(highest) /* ZAB-R4 */
        :: its.epoch >= me.acceptedEpoch && its.role == DISCOVERY && HISTORY(i) > HISTORY(me.leader) ->
            highest = me.leader;
            look(i);
            giveUp(highest, i)
        :: else ->
            if
            :: its.role == DISCOVERY && its.epoch > PROMISED(i, me.leader) ->
                its.acks = its.acks | BIT(i)
            :: else
            fi;
            me.acceptedEpoch = its.epoch;
            me.reservedFor = NOBODY;
            me.role = FOLLOWING;
            me.round = its.round;
            me.vote = 0;
            me.isHeld = 0;
            me.isByLeaderWord = 0
        fi
    }
    /* A quorum that includes the leader has completed the phase. */
    :: d_step {
        (me.role == DISCOVERY || me.role == SYNCHRONIZATION) && HAS(me.acks, i) && IS_QUORUM(me.acks) ->
        if
        :: me.role == DISCOVERY -> me.role = SYNCHRONIZATION; me.acks = 0; me.supporters = 0
        :: else -> establish(i)
        fi
    }
    /* NEWLEADER and its ACK. */
    :: d_step {
        me.role == FOLLOWING && me.isLinked && its.role >= SYNCHRONIZATION && me.currentEpoch != its.epoch ->
        me.currentEpoch = its.epoch;
        me.hasWrite = its.hasWrite;
        its.acks = its.acks | (its.role == SYNCHRONIZATION) << i
    }

    /* A follower loses its leader, or a leader its quorum. */
    :: d_step { me.role == FOLLOWING && !me.isLinked -> look(i) }
    :: d_step { me.role == ESTABLISHED && predecessor != i && !IS_QUORUM(BIT(i) | me.connected) -> look(i) }

    /* "go" reaches a follower. The old leader leaves at any time, so the others may miss it. */
    :: d_step { me.role == FOLLOWING && IS_LINKED(i, predecessor) && me.currentEpoch == its.epoch -> designate(i) }
    :: d_step { predecessor == i -> designate(i) }

    :: d_step {
        me.role != DOWN && crashes < CRASHES ->
        crashes++;
        reset(i);
        me.role = DOWN;
        me.round = 0;
        me.vote = 0;
        me.reservedFor = NOBODY
    }
    :: d_step { RESTARTS && me.role == DOWN -> look(i) }
    :: d_step { earlyTimers < EARLY_TIMERS && HAS_TIMER(i, 0) -> earlyTimers++; fireTimer() }
    od
}

/* --- the ensemble --------------------------------------------------------------------------------------------------------------- */

#define SERVES(i, l) (s[i].role == DOWN || (i) == (l) || (s[i].role == FOLLOWING && IS_LINKED(i, l) && s[i].currentEpoch == s[l].epoch))
#define IS_LEADER_OF_ALL(l) (s[l].role == ESTABLISHED && SET_OF(SERVES, l) == BIT(N) - 1)
/* At most one of the first two servers is down. */
#define NAMES_LEADER_OF_ALL(i) (s[i].leader != NOBODY && IS_LEADER_OF_ALL(s[i].leader % N))
#define IS_SETTLED (NAMES_LEADER_OF_ALL(0) || NAMES_LEADER_OF_ALL(1))

init {
    byte i;
    atomic {
        for (i : 0 .. N - 1) {
            if
            :: HISTORIES -> me.hasWrite = 1
            :: skip
            fi
        }
        isCommitted = IS_QUORUM(SET_OF(HAS_WRITE, 0));
        for (i : 0 .. N - 1 - ABSENT) {
            d_step { look(i) }
            run server(i)
        }
        i = 0
    }
end:
    do
    :: atomic {
        timeout ->
        if
        :: IS_SETTLED -> break
        :: else ->
            noTimerNeeded = !IS_UNDISTURBED;
            assert(noTimerNeeded);
            progress = SET_OF(HAS_TIMER, 0) != 0;
            assert(progress);
            d_step {
                due = SET_OF(HAS_TIMER, 0);
                for (i : 0 .. N - 1) {
                    if
                    :: HAS(due, i) && HAS_TIMER(i, 0) -> fireTimer()
                    :: else
                    fi
                }
                skip
            }
            i = 0
        fi
    }
    od
}
