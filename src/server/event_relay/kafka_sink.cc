#include "server/event_relay/kafka_sink.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <stdexcept>
#include <tuple>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <librdkafka/rdkafka.h>
#include <spdlog/spdlog.h>

#include "platform/text/ascii.h"

namespace chepiao::event_stream {
namespace {

// An attempt fails when Kafka has acknowledged nothing for so long.
constexpr auto kKafkaTimeout = seconds{10};
constexpr auto kKafkaPollMs = 50;
constexpr auto kKafkaLookUpMs = 1000;

// No message times out or fails alone, because the ones behind it would then overtake it. The
// partitioner is that of the Java client. The operator's file may replace the last three.
constexpr auto kProducerProperties = std::to_array<std::pair<char const*, char const*>>({
    {"enable.idempotence", "true"},
    {"enable.gapless.guarantee", "true"},
    {"acks", "all"},
    {"message.timeout.ms", "0"},
    {"partitioner", "murmur2_random"},
    {"client.id", "chepiao"},
    {"compression.type", "lz4"},
    {"reconnect.backoff.max.ms", "1000"},
});

template <auto Destroy>
struct kafka_deleter {
  template <typename Handle>
  void operator()(Handle* handle) const {
    Destroy(handle);
  }
};

// Without the purge, destruction would wait for queued messages.
void close_producer(rd_kafka_t* producer) {
  rd_kafka_purge(producer, RD_KAFKA_PURGE_F_QUEUE | RD_KAFKA_PURGE_F_INFLIGHT);
  rd_kafka_poll(producer, 0);
  rd_kafka_destroy(producer);
}

using kafka_config = std::unique_ptr<rd_kafka_conf_t, kafka_deleter<rd_kafka_conf_destroy>>;
using kafka_producer = std::unique_ptr<rd_kafka_t, kafka_deleter<close_producer>>;
using kafka_topic = std::unique_ptr<rd_kafka_topic_t, kafka_deleter<rd_kafka_topic_destroy>>;
using kafka_metadata =
    std::unique_ptr<rd_kafka_metadata_t const, kafka_deleter<rd_kafka_metadata_destroy>>;

// What librdkafka's callbacks report. They run inside rd_kafka_poll.
struct kafka_reports {
  std::size_t acknowledged = 0;
  bool has_failed = false;
  bool is_login_refused = false;
  std::string error;
};

void on_kafka_delivery(rd_kafka_t*, rd_kafka_message_t const* message, void* opaque) {
  auto& reports = *static_cast<kafka_reports*>(opaque);
  if (message->err == RD_KAFKA_RESP_ERR_NO_ERROR) {
    ++reports.acknowledged;
  } else if (!std::exchange(reports.has_failed, true)) {
    reports.error =
        fmt::format("{}: {}", rd_kafka_topic_name(message->rkt), rd_kafka_err2str(message->err));
  }
}

// "All brokers are down" only sums up the errors before it, which say why.
void on_kafka_error(rd_kafka_t*, int code, char const* reason, void* opaque) {
  auto& reports = *static_cast<kafka_reports*>(opaque);
  if (!reports.has_failed && !reports.is_login_refused &&
      (code != RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN || reports.error.empty())) {
    reports.error = blank_controls(reason);
  }
  reports.has_failed = reports.has_failed || code == RD_KAFKA_RESP_ERR__FATAL;
  reports.is_login_refused = reports.is_login_refused || code == RD_KAFKA_RESP_ERR__AUTHENTICATION;
}

void on_kafka_log(rd_kafka_t const*, int, char const* facility, char const* text) {
  spdlog::debug("kafka: {}: {}", facility, text);
}

kafka_config producer_config(kafka_settings const& settings, kafka_reports& reports) {
  auto config = kafka_config{rd_kafka_conf_new()};
  auto message = std::array<char, 512>{};
  auto const set = [&](char const* name, char const* value) {
    return rd_kafka_conf_set(config.get(), name, value, message.data(), message.size());
  };
  for (auto const& [name, value] : kProducerProperties) {
    if (set(name, value) != RD_KAFKA_CONF_OK) {
      throw std::runtime_error{fmt::format("librdkafka: {}", message.data())};
    }
  }
  set("bootstrap.servers", settings.brokers.c_str());
  // librdkafka's own message is not shown, because it quotes the value.
  for (auto const& each : settings.properties) {
    if (auto const outcome = set(each.name.c_str(), each.value.c_str());
        outcome != RD_KAFKA_CONF_OK) {
      reject_kafka_property(
          settings, each,
          outcome == RD_KAFKA_CONF_UNKNOWN
              ? "librdkafka has no such property; its names differ from the Java client's "
                "(librdkafka 没有此属性)"
              : fmt::format("librdkafka does not accept this {} (librdkafka 不接受该属性或其取值)",
                            each.name));
    }
  }
  rd_kafka_conf_set_opaque(config.get(), &reports);
  rd_kafka_conf_set_dr_msg_cb(config.get(), on_kafka_delivery);
  rd_kafka_conf_set_error_cb(config.get(), on_kafka_error);
  rd_kafka_conf_set_log_cb(config.get(), on_kafka_log);
  return config;
}

// The client's own errors are about the connection. A broker that creates topics on demand reports
// a new one as unknown for a moment.
bool is_transient(rd_kafka_resp_err_t code) {
  return code < RD_KAFKA_RESP_ERR__END || code == RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART ||
         code == RD_KAFKA_RESP_ERR_LEADER_NOT_AVAILABLE;
}

// Before 2.6.1, librdkafka repeats its own nonce in the last SCRAM message. Kafka 4
// takes that for a wrong password.
std::string scram_advice(kafka_settings const& settings) {
  constexpr auto kFirstFixedVersion = 0x02060100;
  auto const uses_scram = std::ranges::any_of(settings.properties, [](auto const& each) {
    return each.name.starts_with("sasl.mechanism") && each.value.starts_with("SCRAM");
  });
  if (!uses_scram || rd_kafka_version() >= kFirstFixedVersion) {
    return {};
  }
  return fmt::format(
      "librdkafka {0} cannot sign in to Kafka 4 with SCRAM. Use sasl.mechanism=PLAIN "
      "over TLS, or install librdkafka 2.6.1 or later as docs/operations/event-delivery.md says "
      "(librdkafka {0} 无法用 SCRAM 登录 Kafka 4，请改用 PLAIN，或安装 2.6.1 "
      "及以上版本)",
      rd_kafka_version_str());
}

class kafka_sink final : public event_sink {
 public:
  explicit kafka_sink(kafka_settings settings) : settings_{std::move(settings)} {
    for (auto const name : kTopicNames) {
      topics_.push_back(fmt::format("{}.{}", settings_.topic_prefix, name));
    }
    connect();
    if (auto const advice = scram_advice(settings_); !advice.empty()) {
      spdlog::warn("{}", advice);
    }
  }

  std::expected<std::size_t, delivery_failure> deliver(std::span<public_event const> events,
                                                       std::stop_token const& stop) override {
    if (!producer_) {
      connect();
    }
    rd_kafka_poll(producer_.get(), 0);  // errors from an idle time are not this attempt's
    reports_ = {};
    auto queued = std::size_t{0};
    auto deadline = std::chrono::steady_clock::now() + kKafkaTimeout;
    while (reports_.acknowledged < events.size()) {
      while (queued < events.size() && !reports_.has_failed && enqueue(events[queued])) {
        ++queued;
      }
      auto const before = reports_.acknowledged;
      rd_kafka_poll(producer_.get(), kKafkaPollMs);
      auto const now = std::chrono::steady_clock::now();
      deadline = reports_.acknowledged > before ? now + kKafkaTimeout : deadline;
      if (reports_.acknowledged < events.size() &&
          (reports_.has_failed || now >= deadline || stop.stop_requested())) {
        return std::unexpected{give_up()};
      }
    }
    return events.size();
  }

  std::expected<void, delivery_failure> check() override {
    for (auto const& name : topics_) {
      auto const deadline = std::chrono::steady_clock::now() + kKafkaTimeout;
      auto code = look_up(name);
      while (is_transient(code) && !reports_.is_login_refused &&
             std::chrono::steady_clock::now() < deadline) {
        rd_kafka_poll(producer_.get(), 4 * kKafkaPollMs);
        code = look_up(name);
      }
      if (code != RD_KAFKA_RESP_ERR_NO_ERROR) {
        auto const is_local = code < RD_KAFKA_RESP_ERR__END && !reports_.error.empty();
        return std::unexpected{delivery_failure{
            .message =
                is_local ? last_error() : fmt::format("{}: {}", name, rd_kafka_err2str(code))}};
      }
    }
    return {};
  }

 private:
  std::string last_error() const {
    auto const advice = reports_.is_login_refused ? scram_advice(settings_) : std::string{};
    return advice.empty() ? reports_.error : fmt::format("{}. {}", reports_.error, advice);
  }

  rd_kafka_resp_err_t look_up(std::string const& name) {
    auto const handle = kafka_topic{rd_kafka_topic_new(producer_.get(), name.c_str(), nullptr)};
    if (!handle) {
      return rd_kafka_last_error();
    }
    auto const* found = static_cast<rd_kafka_metadata_t const*>(nullptr);
    auto const code = rd_kafka_metadata(producer_.get(), 0, handle.get(), &found, kKafkaLookUpMs);
    auto const metadata = kafka_metadata{found};
    return metadata && metadata->topic_cnt == 1 ? metadata->topics->err : code;
  }

  void connect() {
    auto config = producer_config(settings_, reports_);
    auto message = std::array<char, 512>{};
    producer_.reset(rd_kafka_new(RD_KAFKA_PRODUCER, config.get(), message.data(), message.size()));
    if (!producer_) {
      throw std::invalid_argument{fmt::format("invalid_kafka_settings: {}: {} (Kafka 属性不可用)",
                                              settings_.file, message.data())};
    }
    std::ignore = config.release();  // the producer owns it now
  }

  // False if the event is not queued: the queue is full, or the attempt has failed.
  bool enqueue(public_event const& next) {
    auto const& name = topics_.at(std::to_underlying(next.about));
    auto const code = rd_kafka_producev(
        producer_.get(), RD_KAFKA_VTYPE_TOPIC, name.c_str(), RD_KAFKA_VTYPE_MSGFLAGS,
        RD_KAFKA_MSG_F_COPY, RD_KAFKA_VTYPE_KEY, next.key.data(), next.key.size(),
        RD_KAFKA_VTYPE_VALUE, next.json.data(), next.json.size(), RD_KAFKA_VTYPE_HEADER,
        "content-type", "application/cloudevents+json", ssize_t{-1}, RD_KAFKA_VTYPE_END);
    if (code != RD_KAFKA_RESP_ERR_NO_ERROR && code != RD_KAFKA_RESP_ERR__QUEUE_FULL) {
      reports_.has_failed = true;
      reports_.error = fmt::format("{}: {}", name, rd_kafka_err2str(code));
    }
    return code == RD_KAFKA_RESP_ERR_NO_ERROR;
  }

  // The next attempt gets a new producer, so that nothing queued by this one is sent after it.
  delivery_failure give_up() {
    auto out =
        delivery_failure{.message = reports_.error.empty()
                                        ? fmt::format("no acknowledgement in {} s; check the "
                                                      "brokers, and that the topics {}.* exist",
                                                      kKafkaTimeout.count(), settings_.topic_prefix)
                                        : last_error()};
    producer_.reset();
    return out;
  }

  kafka_settings const settings_;
  std::vector<std::string> topics_;
  kafka_reports reports_;
  kafka_producer producer_;  // last: its callbacks write to `reports_`
};

}  // namespace

std::unique_ptr<event_sink> make_kafka_sink(kafka_settings settings) {
  return std::make_unique<kafka_sink>(std::move(settings));
}

}  // namespace chepiao::event_stream
