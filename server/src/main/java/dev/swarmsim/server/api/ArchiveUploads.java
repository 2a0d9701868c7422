package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.Uploads;
import dev.swarmsim.simulator.base.archive.ArchiveBudget;
import dev.swarmsim.simulator.base.archive.ArchiveException;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.base.archive.Tar;
import dev.swarmsim.simulator.engine.builder.DockerIgnore;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Reduces uploaded archives to what the simulation keeps of them, before they enter the journal and
 * the world. So a build context of any size costs a few megabytes, and a session can be resumed.
 *
 * <p>The reduced body is {@code swarmsim-files-1:} and, gzipped and in URL-safe Base64, the number
 * of files and each one's path and {@link FileContent}. Numbers have four bytes; strings are UTF-8
 * after their length. For an unreadable archive it is {@code swarmsim-error-1:} and the message.
 */
public final class ArchiveUploads implements Uploads {
  private static final String FILES = "swarmsim-files-1:";
  private static final String ERROR = "swarmsim-error-1:";
  private static final Pattern ARCHIVE =
      Pattern.compile("(/v[0-9.]+)?/(build|images/(create|load)|containers/.+/archive)");
  private static final Pattern BLOB = Pattern.compile("/v2/.+/blobs/uploads/[^/]*");

  @Override
  public Optional<BodyDecoder> decoderFor(HttpRequest head) {
    if (BLOB.matcher(head.path()).matches()) {
      return Optional.of(body -> FileContent.read(body, ArchiveBudget.IMAGES.fileBytes()));
    }
    return ARCHIVE.matcher(head.path()).matches()
        ? Optional.of(body -> reduce(head, body))
        : Optional.empty();
  }

  private static String reduce(HttpRequest head, InputStream body) throws IOException {
    String dockerfile = FileTrees.resolve("/", BuildOperations.dockerfile(head));
    try {
      return FILES
          + encode(
              Tar.read(
                  body,
                  head.path().endsWith("/load") ? ArchiveBudget.IMAGES : ArchiveBudget.FILES,
                  path -> path.equals(dockerfile) || path.equals(DockerIgnore.PATH)));
    } catch (ArchiveException unreadable) {
      return ERROR + unreadable.getMessage();
    }
  }

  private static String encode(SortedMap<String, String> files) throws IOException {
    var text = new ByteArrayOutputStream();
    try (var out =
        new DataOutputStream(
            new BufferedOutputStream(new GZIPOutputStream(Base64.getUrlEncoder().wrap(text))))) {
      out.writeInt(files.size());
      for (Map.Entry<String, String> file : files.entrySet()) {
        write(out, file.getKey());
        write(out, file.getValue());
      }
    }
    return text.toString(StandardCharsets.US_ASCII);
  }

  private static void write(DataOutputStream out, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  /**
   * Returns a request's body in which each text file of its archive is changed. Empty if it has no
   * such archive; images and their layers count as none, because their digests must stay.
   */
  public static Optional<String> withTexts(HttpRequest request, UnaryOperator<String> change) {
    if (!ARCHIVE.matcher(request.path()).matches()
        || request.path().endsWith("/load")
        || !request.body().startsWith(FILES)) {
      return Optional.empty();
    }
    SortedMap<String, String> files = files(request);
    files.replaceAll((_, content) -> FileContent.isText(content) ? change.apply(content) : content);
    try {
      return Optional.of(FILES + encode(files));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /**
   * Returns the files of a request.
   *
   * @throws ArchiveException if its archive was unreadable
   */
  static SortedMap<String, String> files(HttpRequest request) {
    String body = request.body();
    if (body.startsWith(ERROR)) {
      throw new ArchiveException(body.substring(ERROR.length()));
    }
    if (!body.startsWith(FILES)) {
      return Tar.read(body, ArchiveBudget.FILES);
    }
    byte[] packed = Base64.getUrlDecoder().decode(body.substring(FILES.length()));
    try (var in =
        new DataInputStream(
            new BufferedInputStream(new GZIPInputStream(new ByteArrayInputStream(packed))))) {
      var files = new TreeMap<String, String>();
      for (int count = in.readInt(); count > 0; count--) {
        files.put(read(in), read(in));
      }
      return files;
    } catch (IOException damaged) {
      throw new UncheckedIOException(damaged);
    }
  }

  private static String read(DataInputStream in) throws IOException {
    return new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
  }
}
