package lnhub.node.command;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import lnhub.node.init.FirstSettings;
import lnhub.node.init.NewFolders;
import lnhub.node.init.NewSigner;
import lnhub.node.init.ProcessAddress;
import lnhub.node.signersetup.SignerFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** As "hub init", but only the signer gets the seed. */
@Command(name = "init", description = "Make a signer's folder with a seed, and the hub's folders without one; all lie"
        + " in --data-folder. The seed's words are shown once. A node that has run before uses \"adopt\".")
final class SignerInit extends InitCommand {

    @Mixin
    private NewSignerOptions signer;

    @Override
    NewFolders folders(Path root, FirstSettings hub, List<ProcessAddress> processes) {
        return new NewFolders(root, new FirstSettings(hub.network(), hub.alias(), hub.database(), hub.cookieFile(),
                Optional.empty()), processes, Optional.of(new NewSigner(new SignerFolder(root.resolve("signer")),
                signer.settings(hub.network(), "", hub.cookie(), "", hub.passphraseFile()))));
    }
}
