package products;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.programs.Program;
import dev.orrery.programs.ProgramClients;
import dev.orrery.scenarios.result.RunResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;

/** Kafka transactions: a group of two consumers that copies records from one topic to another, each exactly once. */
final class KafkaTransactions {
    private static final List<String> BROKERS = List.of("n1", "n2", "n3");

    @SimulationTest(seeds = 3)
    void survivesRandomFaults(Trial trial) {
        run(trial);
    }

    static RunResult run(Trial trial) {
        for (String broker : BROKERS) {
            trial.program(broker, Program.server((self, all) -> Kafka.serve(self, BROKERS)));
        }
        return trial.program("copier1", Program.server((self, all) -> copy(self)))
                .program("copier2", Program.server((self, all) -> copy(self)))
                .clients(2, Program.client(servers -> new Client()))
                .exactlyOnce("orders", "copies")
                .rate(10)
                .faults(
                        "[{kill: {target: {nodes: [copier1]}, disk: keep, restart-after: 1s}, at: 7s}, {kill: {target: {nodes: [n2]}, disk: lose-unsynced, restart-after: 1s}, at: 9s}, {pause: {target: {nodes: [copier2]}}, at: 12s, for: 2s}]")
                .run(Duration.ofSeconds(35))
                .result();
    }

    private static Map<String, Object> settings(Object... more) {
        Map<String, Object> all = new HashMap<>(Map.of(
                "bootstrap.servers",
                "n1:9092,n2:9092,n3:9092",
                "request.timeout.ms",
                1_000,
                "default.api.timeout.ms",
                4_000,
                "metadata.max.age.ms",
                1_000,
                "auto.offset.reset",
                "earliest",
                "isolation.level",
                "read_committed"));
        for (int i = 0; i < more.length; i += 2) {
            all.put((String) more[i], more[i + 1]);
        }
        return all;
    }

    /** Copies records and commits their offsets in one transaction. After any error it ends, and starts again. */
    static void copy(String self) throws Exception {
        try (KafkaConsumer<Long, Long> consumer = new KafkaConsumer<>(
                        settings(
                                "group.id",
                                "copiers",
                                "enable.auto.commit",
                                false,
                                "max.poll.interval.ms",
                                6_000,
                                "session.timeout.ms",
                                6_000),
                        new LongDeserializer(),
                        new LongDeserializer());
                KafkaProducer<Long, Long> producer = new KafkaProducer<>(
                        settings(
                                "transactional.id",
                                self,
                                "transaction.timeout.ms",
                                5_000,
                                "delivery.timeout.ms",
                                3_000),
                        new LongSerializer(),
                        new LongSerializer())) {
            producer.initTransactions();
            consumer.subscribe(List.of("orders"));
            while (true) {
                ConsumerRecords<Long, Long> records = consumer.poll(Duration.ofMillis(100));
                if (!records.isEmpty()) {
                    producer.beginTransaction();
                    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
                    for (ConsumerRecord<Long, Long> record : records) {
                        producer.send(new ProducerRecord<>("copies", record.value()));
                        offsets.put(
                                new TopicPartition(record.topic(), record.partition()),
                                new OffsetAndMetadata(record.offset() + 1));
                    }
                    producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
                    producer.commitTransaction();
                }
            }
        }
    }

    static final class Client implements ProgramClients.Calls {
        private final KafkaProducer<Long, Long> producer = new KafkaProducer<>(
                settings("delivery.timeout.ms", 3_000, "max.block.ms", 4_000),
                new LongSerializer(),
                new LongSerializer());
        private final KafkaConsumer<Long, Long> consumer =
                new KafkaConsumer<>(settings(), new LongDeserializer(), new LongDeserializer());

        @Override
        public Object call(String f, Object topic, Object order) throws Exception {
            if (f.equals("add")) {
                producer.send(new ProducerRecord<>("orders", (Long) order)).get();
                return null;
            }
            List<TopicPartition> partitions = consumer.partitionsFor((String) topic).stream()
                    .map(each -> new TopicPartition(each.topic(), each.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            List<Long> all = new ArrayList<>();
            while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> all.add(record.value()));
            }
            return all;
        }
    }
}
