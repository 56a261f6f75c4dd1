package lnhub.node.init;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.node.DataFolder;
import lnhub.node.seed.HubKeysFile;
import lnhub.node.seed.SeedFile;
import lnhub.node.signersetup.SignerFolder;
import lnhub.ops.access.ClusterAuthority;
import lnhub.ops.access.DataFiles;
import lnhub.protocol.crypto.NodeSeed;

/** The data folders of a new node: one, or one for each process of a cluster. No seed and no settings are replaced. */
public final class NewFolders {
    public static final String SETTINGS = "node.conf";
    static final String CERTIFICATE = "cluster.crt";
    static final String KEY = "cluster.key";
    static final String AUTHORITY = "authority.crt";

    private final Path root;
    private final FirstSettings settings;
    private final List<ProcessAddress> processes;
    private final Optional<NewSigner> signer;

    /**
     * @param processes of a cluster, whose folders lie in {@code root}. With none, and no signer, that is the data
     *                  folder itself
     */
    public NewFolders(Path root, FirstSettings settings, List<ProcessAddress> processes, Optional<NewSigner> signer) {
        this.root = root.toAbsolutePath().normalize();
        this.settings = settings;
        this.processes = List.copyOf(processes);
        this.signer = signer;
    }

    public Optional<SignerFolder> signer() {
        return signer.map(NewSigner::folder);
    }

    public List<Path> folders() {
        return processes.isEmpty() ? List.of(signer.isEmpty() ? root : root.resolve("hub"))
                : IntStream.rangeClosed(1, processes.size()).mapToObj(number -> root.resolve("hub" + number)).toList();
    }

    /** Whether every folder has its settings already, so that none are written. */
    public boolean haveSettings() {
        return folders().stream().allMatch(folder -> Files.exists(folder.resolve(SETTINGS), LinkOption.NOFOLLOW_LINKS));
    }

    /** Whoever has it can make a process that controls the node's funds. */
    public Path authorityKey() {
        return root.resolve("authority.key");
    }

    /**
     * Before anybody types words or a passphrase in vain.
     *
     * @param restores whether the seed is an old one, whose journal may be there
     */
    public void check(boolean restores) throws IOException {
        settings.check(root);
        if (Files.exists(root) && !Files.isDirectory(root)) {
            throw new IOException(root + " is no folder");
        }
        requireNoSeed(root);
        if (signer.isPresent()) {
            signer.get().check();
        }
        for (Path folder : folders()) {
            requireNoSeed(folder);
            // A restore without a signer is the way back from one that is lost.
            if (HubKeysFile.isIn(folder) && (!restores || signer.isPresent())) {
                throw new IOException(folder + " belongs to a node with a signer: choose another --data-folder");
            }
            if (!restores) {
                DataFolder.requireNoJournal(folder);
            }
        }
        if (!processes.isEmpty() && Files.exists(authorityKey())) {
            throw new IOException(authorityKey() + " exists, and is not overwritten: choose another --data-folder");
        }
    }

    static void requireNoSeed(Path folder) throws IOException {
        if (DataFolder.hasSeed(folder)) {
            throw new IOException(folder.resolve(SeedFile.NAME)
                    + " exists, and a seed is never overwritten: choose another --data-folder");
        }
    }

    /**
     * The seeds come last: where something else fails, the same command can be given again.
     *
     * @param stored the file of {@code seed}, which may be encrypted
     * @return the files of settings that were there, and have stayed
     */
    public List<Path> write(SeedFile stored, NodeSeed seed) throws IOException, GeneralSecurityException {
        List<Path> kept = new ArrayList<>();
        List<Path> folders = folders();
        for (int i = 0; i < folders.size(); i++) {
            Path file = Files.createDirectories(folders.get(i),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-x---")))
                    .resolve(SETTINGS);
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                kept.add(file);
            } else {
                write(file, (processes.isEmpty() ? settings.alone(folders.get(i))
                        : settings.member(folders.get(i), processes.get(i))) + signer.map(NewSigner::settings)
                        .map(first -> SignerFolder.hubSetting(first.host(), first.port())).orElse(""), true);
            }
        }
        if (!processes.isEmpty()) {
            writeCertificates(folders);
        }
        if (signer.isPresent()) {
            kept.addAll(signer.get().write(stored, seed, folders));
            return kept;
        }
        for (Path folder : folders) {
            // A first start there would make a seed too.
            try (DataFolder _ = DataFolder.open(folder)) {
                requireNoSeed(folder);
                stored.write(folder.resolve(SeedFile.NAME));
            }
        }
        return kept;
    }

    private void writeCertificates(List<Path> folders) throws IOException, GeneralSecurityException {
        ClusterAuthority authority = new ClusterAuthority(Instant.now());
        for (int i = 0; i < folders.size(); i++) {
            ClusterAuthority.Issued issued = authority.process(i + 1);
            write(folders.get(i).resolve(CERTIFICATE), issued.certificate(), false);
            write(folders.get(i).resolve(KEY), issued.key(), true);
            write(folders.get(i).resolve(AUTHORITY), authority.own().certificate(), false);
        }
        write(root.resolve(AUTHORITY), authority.own().certificate(), false);
        write(authorityKey(), authority.own().key(), true);
    }

    private static void write(Path file, String text, boolean secret) throws IOException {
        DataFiles.write(file, text.getBytes(StandardCharsets.UTF_8), secret);
    }
}
