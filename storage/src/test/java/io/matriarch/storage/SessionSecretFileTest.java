package io.matriarch.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.quorum.EnsembleSecret;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class SessionSecretFileTest {
    private static final String PATH = Histories.DIR + "/sessionSecret";
    private static final EnsembleSecret SECRET = EnsembleSecret.active("0123456789abcdef".repeat(4));

    private final MemoryFileSystem files = Histories.directoryWith(1);
    private final SessionSecretFile file = new SessionSecretFile(
            files, new DataDirLayout(files, StorageOptions.in(Histories.DIR.replace("/version-2", ""))));

    @Test
    void eachStoredStateIsReadBack() throws IOException {
        for (EnsembleSecret secret : new EnsembleSecret[] {SECRET, SECRET.retired(), EnsembleSecret.NONE}) {
            file.write(secret);
            assertThat(file.read(new Notices())).isEqualTo(secret);
        }
    }

    @Test
    void anyChangedByteMeansThatTheSecretIsLost_andTheNoticeOmitsIt() throws IOException {
        file.write(SECRET);
        byte[] intact = files.bytes(PATH);
        for (int i = 0; i < intact.length; i++) {
            byte[] damaged = intact.clone();
            damaged[i] ^= 0x40;
            files.put(PATH, damaged);
            assertThat(file.read(new Notices())).as("byte " + i).isEqualTo(EnsembleSecret.LOST);
        }
        assertThat(Histories.open(files).notices())
                .anyMatch(notice -> notice.contains(PATH))
                .noneMatch(notice -> notice.contains("0123456789abcdef"));
    }
}
