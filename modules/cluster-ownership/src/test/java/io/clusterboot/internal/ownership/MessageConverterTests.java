package io.clusterboot.internal.ownership;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.messaging.EncodedPayload;
import io.clusterboot.internal.ownership.v1.OwnershipAnswer;
import io.clusterboot.internal.ownership.v1.OwnershipReport;
import io.clusterboot.messaging.MessageNames;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchIOException;

/**
 * Compares the messages about ownership with recorded ones. If a message changes, the
 * members of a rolling update do not understand each other.
 */
class MessageConverterTests {

	private static final Path RECORDED = Path.of("src/test/resources/ownership-messages.txt");

	private static final Path ACTUAL = Path.of("target/ownership-messages.txt");

	private static final Checkpoint CHECKPOINT = new Checkpoint(9, 2, "last run");

	private static final Message.Report REPORT = new Message.Report(1, 2, 3, 4, 5, 6, 7, 8, 9, true,
			List.of(new Message.Claim(1, ClaimKind.SINGLETON, "invoices", 9, 7, CHECKPOINT, 0, false),
					new Message.Claim(2, ClaimKind.LOCK, "order-1", 0, 8, Checkpoint.NONE, 3, false)),
			List.of(new Message.Release(4, CHECKPOINT, false)), null);

	private static final Message.Answer ANSWER = new Message.Answer(2, 3, 4, 5,
			List.of(new Message.Grant(2, 10, CHECKPOINT, true, Vacancy.UNKNOWN)), List.of(5L), List.of(1L), List.of(6L),
			List.of(new Message.KeyState("invoices", new NodeAddress("node", 1001), 9, 7, CHECKPOINT, true,
					ClaimKind.SINGLETON)),
			null, 1);

	@Test
	void messagesAreTheRecordedOnes() throws IOException {
		List<String> actual = new ArrayList<>();
		for (Message message : List.of(REPORT, ANSWER, new Message.Registration(7, false))) {
			EncodedPayload wire = encode(message);
			actual.add(wire.type() + " " + HexFormat.of().formatHex(wire.bytes()));
		}
		Files.write(ACTUAL, actual);
		assertThat(actual).isEqualTo(Files.readAllLines(RECORDED));
	}

	@Test
	void reportsAndAnswersHaveTheBytesOfTheGeneratedClasses() throws IOException {
		for (int seed = 0; seed < 2000; seed++) {
			RandomMessages random = new RandomMessages(seed);
			Message.Report report = random.report();
			byte[] bytes = RandomMessages.generated(report).toByteArray();
			assertThat(encode(report).bytes()).as("seed %d", seed).isEqualTo(bytes);
			assertThat(MessageConverter.readReport(bytes)).as("seed %d", seed).isEqualTo(report);
			Message.Answer answer = random.answer();
			bytes = RandomMessages.generated(answer).toByteArray();
			assertThat(encode(answer).bytes()).as("seed %d", seed).isEqualTo(bytes);
			assertThat(MessageConverter.readAnswer(bytes)).as("seed %d", seed).isEqualTo(answer);
		}
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aMessageThatIsCutOffIsRefusedWhereTheGeneratedClassRefusesIt() {
		for (int seed = 0; seed < 10; seed++) {
			byte[] report = encode(new RandomMessages(seed).report()).bytes();
			byte[] answer = encode(new RandomMessages(seed).answer()).bytes();
			for (int length = 0; length < Math.max(report.length, answer.length); length++) {
				byte[] ofReport = Arrays.copyOf(report, length);
				byte[] ofAnswer = Arrays.copyOf(answer, length);
				assertThat(refuses(() -> MessageConverter.readReport(ofReport))).as("seed %d, length %d", seed, length)
					.isEqualTo(refuses(() -> OwnershipReport.parseFrom(ofReport)));
				assertThat(refuses(() -> MessageConverter.readAnswer(ofAnswer))).as("seed %d, length %d", seed, length)
					.isEqualTo(refuses(() -> OwnershipAnswer.parseFrom(ofAnswer)));
			}
		}
	}

	@ParameterizedTest
	@CsvSource({ "a key that is not UTF-8, 42031a01ff", "a claim that is cut off, 420108",
			"a negative length, 42ffffffff0f", "a length beyond the end, 42ffffffff07", "field 0, 0001",
			"the end of no group, 0c", "an unknown wire type, 0f", "an endless number, 10ffffffffffffffffffff01" })
	void aMalformedReportIsRefused(String fault, String hex) {
		assertThatIOException().as(fault).isThrownBy(() -> MessageConverter.readReport(HexFormat.of().parseHex(hex)));
	}

	@Test
	void aRevokedClaimThatIsNotPackedIsNotOverlooked() {
		assertThatIOException().isThrownBy(() -> MessageConverter.readAnswer(HexFormat.of().parseHex("3005")));
	}

	@Test
	void fieldsOfLaterVersionsAreIgnored() throws IOException {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		bytes.writeBytes(encode(REPORT).bytes());
		CodedOutputStream later = CodedOutputStream.newInstance(bytes);
		for (int field : List.of(14, 15, 16, 1000)) {
			later.writeUInt64(field, 1);
			later.writeFixed64(field, 2);
			later.writeFixed32(field, 3);
			later.writeString(field, "later");
		}
		later.flush();
		assertThat(MessageConverter.readReport(bytes.toByteArray())).isEqualTo(REPORT);
	}

	@Test
	void recordedMessagesAreUnderstood() throws IOException {
		List<byte[]> recorded = Files.readAllLines(RECORDED)
			.stream()
			.map((line) -> HexFormat.of().parseHex(line.substring(line.indexOf(' ') + 1)))
			.toList();
		assertThat(MessageConverter.readReport(recorded.get(0))).isEqualTo(REPORT);
		assertThat(MessageConverter.readAnswer(recorded.get(1))).isEqualTo(ANSWER);
	}

	private static EncodedPayload encode(Message message) {
		Object wire = MessageConverter.toWire(message);
		return (wire instanceof MessageLite generated)
				? new EncodedPayload(MessageNames.of(wire.getClass()), generated.toByteArray()) : (EncodedPayload) wire;
	}

	private static boolean refuses(ThrowingCallable reading) {
		return catchIOException(reading) != null;
	}

}
