package lnhub.load.sweep;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import lnhub.node.sandbox.processes.Folders;

/** Another version of the project, built beside this one. */
public final class OtherBuild {
    /** In a checkout. It builds on first use. */
    public static final String LAUNCHER = "hub-node/bin/hub";

    private OtherBuild() {
    }

    /**
     * Checks a commit out and builds its hub, if that has not been done yet.
     *
     * @param repository a folder of this project's clone
     * @param folder for all such builds
     * @return its bin/hub
     * @throws IOException when there is no such commit, or it does not build
     */
    public static Path of(String commit, Path repository, Path folder) throws IOException, InterruptedException {
        String exact = exact(commit, repository);
        Path source = folder.toAbsolutePath().resolve(exact);
        Path done = source.resolve("built");
        Path launcher = source.resolve(LAUNCHER);
        if (!Files.exists(done)) {
            if (Files.exists(source)) {
                // Of a build that failed, or was ended.
                Folders.delete(source);
            }
            Files.createDirectories(folder);
            run(repository, "git", "clone", "-q", "--no-checkout", repository.toAbsolutePath().toString(),
                    source.toString());
            run(source, "git", "checkout", "-q", "--detach", exact);
            run(source, launcher.toString(), "--help");
            Files.createFile(done);
        }
        return launcher;
    }

    /** What HEAD~1 is today is something else tomorrow. */
    private static String exact(String commit, Path repository) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("git", "rev-parse", "--verify", commit + "^{commit}")
                .directory(repository.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String id = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).trim();
        if (process.waitFor() != 0) {
            throw new IOException("there is no commit " + commit);
        }
        return id;
    }

    private static void run(Path folder, String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).directory(folder.toFile()).inheritIO()
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        int status = process.waitFor();
        if (status != 0) {
            throw new IOException(String.join(" ", List.of(command)) + " ended with status " + status);
        }
    }
}
