package lnhub.load.drill;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import lnhub.node.sandbox.processes.HubProcess;
import lnhub.node.sandbox.processes.LocalPostgres;

/** What can happen to a hub. Whether it gets over the last thing that an action does is seen afterwards. */
public enum Action {
    /** A process is gone at once, with all that it had in memory. */
    KILL {
        @Override
        void happen(Stage stage) throws IOException, InterruptedException {
            int victim = stage.anyProcess();
            stage.turnTo(victim);
            stage.note("process " + (victim + 1) + " is killed");
            stage.cluster().kill(victim);
        }
    },
    /** A process does nothing until others have taken its place, and wakes up beside them. */
    FREEZE {
        @Override
        void happen(Stage stage) throws IOException, InterruptedException {
            int victim = stage.anyProcess();
            HubProcess process = stage.cluster().process(victim);
            stage.turnTo(victim);
            stage.note("process " + (victim + 1) + " is frozen");
            stage.cluster().freeze(victim);
            // A payment may have got through before the signal did: its channels would pass for well.
            stage.touch(process);
            stage.awaitPayments("payments settle over every channel without it");
            // It may have hosted none.
            stage.until("the others to go on without it", stage::hasGivenUpOne);
            stage.note("process " + (victim + 1) + " wakes up");
            stage.cluster().wake(victim);
            stage.until("the process that was frozen to end", () -> !process.isAlive());
        }
    },
    /** A process and the others do not reach each other any more; all still have the database, and their peers. */
    PARTITION {
        @Override
        void happen(Stage stage) throws IOException, InterruptedException {
            int victim = stage.anyProcess();
            HubProcess alone = stage.cluster().process(victim);
            List<HubProcess> others = IntStream.range(0, stage.cluster().size()).filter(i -> i != victim)
                    .mapToObj(stage.cluster()::process).toList();
            stage.turnTo(victim);
            stage.note("process " + (victim + 1) + " is cut off from the others");
            stage.cluster().cutOff(victim);
            // Whoever asks the database first goes on: on a busy machine that may be the one.
            stage.until("one side to end",
                    () -> !alone.isAlive() || others.stream().noneMatch(HubProcess::isAlive));
            if (alone.isAlive()) {
                others.forEach(stage::touch);
            }
            stage.awaitPayments("payments settle over every channel");
            stage.note("all reach each other again");
            stage.cluster().mend();
        }
    },
    /** Each process is stopped in order and started again. */
    ROLLING {
        @Override
        void happen(Stage stage) throws IOException, InterruptedException {
            for (int i = 0; i < stage.cluster().size(); i++) {
                if (i > 0) {
                    stage.awaitSettled();
                }
                stage.turnTo(i);
                stage.note("process " + (i + 1) + " is stopped");
                stage.cluster().retire(i);
            }
        }
    },
    /** One process more, and then one less. */
    SCALE {
        @Override
        void happen(Stage stage) throws IOException, InterruptedException {
            stage.turn();
            stage.note("a process is added");
            stage.cluster().grow();
            stage.awaitSettled();
            stage.turnTo(stage.cluster().size() - 1);
            stage.note("it is taken away again");
            stage.cluster().shrink();
        }
    },
    /** The database does nothing for longer than its clients wait. */
    DB_FREEZE {
        @Override
        void happen(Stage stage) throws IOException, InterruptedException {
            LocalPostgres database = stage.cluster().postgres().orElseThrow();
            stage.note("the database is frozen");
            database.freeze();
            stage.pause(FROZEN_SECONDS);
            stage.note("the database wakes up");
            database.wake();
        }
    },
    /** The database is gone at once, and started again. */
    DB_CRASH {
        @Override
        void happen(Stage stage) throws IOException, InterruptedException {
            LocalPostgres database = stage.cluster().postgres().orElseThrow();
            stage.note("the database is killed");
            database.crash();
            database.startAgain();
            stage.note("the database runs again");
        }
    },
    /** The database is gone for good, and a standby that has all it had confirmed takes its place. */
    DB_FAILOVER {
        @Override
        void happen(Stage stage) throws IOException, InterruptedException {
            LocalPostgres database = stage.cluster().postgres().orElseThrow();
            try {
                database.addStandby();
                stage.note("a standby follows the database");
                stage.awaitPayments("payments settle over every channel");
                database.crash();
                stage.note("the database is killed");
                database.promoteStandby();
                stage.note("the standby has taken its place");
            } catch (SQLException refused) {
                throw new IOException("the standby does not do as it should", refused);
            }
        }
    },
    /** The active signer is gone at once, and its standby takes over. */
    SIGNER_KILL {
        @Override
        void happen(Stage stage) throws IOException, InterruptedException {
            HubProcess signer = stage.turnToSigner();
            stage.note("the active signer is killed");
            signer.kill();
            stage.awaitForward();
        }
    },

    /** The active signer does nothing until its standby has taken over, and wakes up beside it. */
    SIGNER_FREEZE {
        @Override
        void happen(Stage stage) throws IOException, InterruptedException {
            HubProcess signer = stage.turnToSigner();
            stage.note("the active signer is frozen");
            signer.freeze();
            stage.awaitForward();
            stage.awaitPayments("payments settle over every channel without it");
            stage.note("the signer wakes up");
            signer.wake();
        }
    },

    /** Last of the usual ones, since the hub stays on the next release. */
    UPGRADE {
        @Override
        void happen(Stage stage) throws IOException, InterruptedException {
            new Upgrade(stage, stage.releases()).run();
        }
    },
    /** For comparison: what gaps there are then come from the load and the machine alone. */
    NONE {
        @Override
        void happen(Stage stage) throws IOException, InterruptedException {
            stage.turn();
            stage.note("nothing happens");
        }
    };

    private static final long FROZEN_SECONDS = 15;

    abstract void happen(Stage stage) throws IOException, InterruptedException;

    /** Whether it takes a second process to get over it. */
    boolean needsOthers() {
        return this == FREEZE || this == PARTITION;
    }

    boolean needsSigner() {
        return this == SIGNER_KILL || this == SIGNER_FREEZE;
    }

    /** Whether the hub is told before, and can hand over. */
    boolean isPlanned() {
        return this == ROLLING || this == SCALE || this == UPGRADE;
    }

    /** All but what needs a system that this is not, or a signer that the hub has not. */
    public static List<Action> possible(boolean signer) {
        boolean linux = System.getProperty("os.name").equals("Linux");
        return Arrays.stream(values()).filter(action -> linux || action != PARTITION)
                .filter(action -> signer || !action.needsSigner()).toList();
    }

    /** Of those, the ones in which something happens. */
    public static List<Action> usual(boolean signer) {
        return possible(signer).stream().filter(action -> action != NONE).toList();
    }

    /** As it is written on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** @throws IllegalArgumentException that says what there is */
    public static Action of(String name) {
        return Arrays.stream(values()).filter(action -> action.toString().equals(name)).findFirst().orElseThrow(() ->
                new IllegalArgumentException("an action must be one of " + Arrays.toString(values()) + ", is " + name));
    }
}
