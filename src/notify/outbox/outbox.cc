#include "notify/outbox/outbox.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <exception>
#include <limits>
#include <mutex>
#include <thread>
#include <tuple>
#include <utility>

#include "notify/outbox/letter_bytes.h"
#include "notify/outbox/letter_schedule.h"
#include "notify/outbox/letter_text.h"
#include "notify/outbox/mail_message.h"
#include "notify/outbox/sms_dispatch.h"
#include "platform/base/bytes.h"
#include "platform/base/check.h"
#include "platform/base/failure.h"
#include "platform/base/guarded_clock.h"
#include "platform/crypto/hash.h"
#include "platform/db/sql.h"
#include "platform/i18n/operator_translations.h"
#include "platform/runtime/backoff.h"
#include "platform/runtime/bell_thread.h"
#include "platform/runtime/cpu_count.h"
#include "platform/runtime/live_value.h"
#include "platform/runtime/worker_pool.h"
#include "platform/text/byte_view.h"
#include "platform/text/hex.h"

namespace chepiao::outbound {
namespace {

constexpr auto kRequestsMax = std::size_t{8192};
constexpr auto kPageLettersMax = std::size_t{200};
constexpr auto kRetryDelays = backoff_schedule::exponential(seconds{15}, 4, std::chrono::hours{4});
constexpr auto kSentKept = std::chrono::days{3};
constexpr auto kFailedKept = std::chrono::days{14};
constexpr auto kBounceKept = std::chrono::days{400};  // longer than anything is on sale
constexpr auto kBounceTopic = "bounce";
constexpr auto kTidyEvery = std::chrono::hours{1};
// The wall clock may be set: it is looked at again at least this often.
constexpr auto kSleepLongest = milliseconds{10'000};
constexpr auto kPauseAfterFailure = milliseconds{1000};
// With so many under way, it pays to record several receipts in one commit.
constexpr auto kBusyInFlight = std::uint64_t{16};
constexpr auto kBusyCommitInterval = milliseconds{5};
// Which takes over an hour. Then a link to the tickets is better than no news.
constexpr auto kRenderingAttemptsMax = 5U;
constexpr auto kRenderingFailed = "its attachments are not ready";
constexpr auto kRenderingThreadsMax = std::size_t{16};

using on_written = std::move_only_function<void(result<void>)>;

std::optional<mail_address> address_in(std::string const& to) {
  return is_phone_number(to) ? mail_address{.name = {}, .address = to} : mail_address_in(to);
}

result<void> check_letter(letter const& about) {
  if (!address_in(about.to)) {
    return refuse(refusal_code::invalid_field, "to");
  }
  if (auto missing = missing_fact(about)) {
    return refuse(refusal_code::invalid_field, std::move(*missing));
  }
  for (auto const& [name, fact] : about.facts) {
    auto const is_file = name == kAttachmentFact || name == kXmlAttachmentFact;
    if (fact.size() > (is_file ? kAttachmentBytesMax : kLetterFactBytesMax)) {
      return refuse(refusal_code::invalid_field, name);
    }
  }
  return {};
}

mail_address recipient_of(letter const& about) {
  auto to = address_in(about.to);
  if (!to) {  // check_letter accepted it before it was stored
    throw corrupt_bytes{"the recipient is not an email address"};
  }
  return *std::move(to);
}

}  // namespace

// A change to the database, and the callback that waits for its commit.
struct outbox_request {
  std::move_only_function<result<void>()> apply;
  on_written done;
};

// One attempt to send an email.
struct outgoing_email {
  letter about;
  mail_head head;
  bool may_lack_files = false;
  carrier::on_receipt done = {};
};

// What mail servers have said of addresses since the last commit. Receipts may outlive the outbox.
struct address_verdicts {
  std::mutex mutex;
  std::vector<std::pair<std::int64_t, bool>> is_refused;  // by the address's key, in order
};

struct outbox::impl {
  impl(std::filesystem::path const& folder, outbox_options o, letter_seal s, carrier& c, clock& t)
      : options{std::move(o)},
        seal{std::move(s)},
        way{c},
        time{t},
        queue{open_letter_writer(folder / outbox_store().name),
              {.retry_delays = kRetryDelays,
               .seal = seal,
               .route = [this](letter_row const& row,
                               std::string_view text) { return route(row, text); },
               .on_receipt = [this] { worker.ring(); },
               .on_end =
                   [this](letter_row const& row) {
                     settle_calls(queue.rows().connection(), row, time.now());
                   }},
              time},
        reader{open_letter_reader(folder / outbox_store().name)} {
    publish_figures();
    worker.start([this] { return work(); });
  }

  std::optional<refusal_id> why_full(bool is_urgent_letter) const;
  void submit(outbox_request);
  void stop();

  // On the worker, or after it has stopped.
  milliseconds work();
  bool commit_requests();
  void publish_figures();
  std::uint64_t add(letter);
  void add(owed_news const&, std::uint64_t seq, std::optional<std::uint64_t> letter);
  std::int64_t key_of(std::string const& text, std::string const& address) const;
  std::int64_t take_key(letter&, char const* fact) const;
  void forget(std::string const& address, instant posted_until);
  bool is_to(letter_row const&, std::string const& address) const;
  delivery route(letter_row const&, std::string_view content);
  void dispatch(outgoing_email);
  // These also run on the renderer.
  void render_and_send(outgoing_email&);
  void send(outgoing_email&, std::vector<mail_attachment> files);

  outbox_options const options;
  live_value<std::optional<mail_address>> const sender{options.from};
  letter_seal const seal;
  carrier& way;
  clock& time;
  sms_dispatch texts{time};
  // Before the queue, which wakes it until it is destroyed.
  bell_thread worker{"outbox", {.sleep_max = kSleepLongest}};
  delivery_queue queue;
  instant tidied_at{};
  email_assets assets;  // constant once it is sending
  std::atomic<bool> is_sending{!options.waits_for_assets};
  std::mutex carrier_mutex;
  std::shared_ptr<address_verdicts> const verdicts = std::make_shared<address_verdicts>();

  mutable std::mutex mutex;  // for the next three
  std::vector<outbox_request> requests;
  outbox_figures figures;
  bool is_stopping = false;

  std::mutex reader_mutex;
  letter_rows reader;
  std::mutex stop_mutex;
  api::worker_pool renderer{{.threads = std::min<std::size_t>(cpu_count(), kRenderingThreadsMax),
                             .queue_max = delivery_queue::kInFlightMax,
                             .name = "attachments",
                             .niceness = 5}};
};

std::optional<refusal_id> outbox::impl::why_full(bool is_urgent_letter) const {
  auto const guard = std::lock_guard{mutex};
  auto const places = is_urgent_letter ? options.waiting_max : options.waiting_max / 2;
  return figures.waiting >= places ? std::optional{refusal_code::overloaded} : std::nullopt;
}

void outbox::impl::submit(outbox_request next) {
  auto lock = std::unique_lock{mutex};
  if (is_stopping || requests.size() >= kRequestsMax) {
    auto const why = is_stopping ? refusal_code::stopping : refusal_code::overloaded;
    lock.unlock();
    next.done(refuse(why));
    return;
  }
  requests.push_back(std::move(next));
  lock.unlock();
  worker.ring();
}

void outbox::impl::stop() {
  auto const once = std::lock_guard{stop_mutex};
  {
    auto const guard = std::lock_guard{mutex};
    if (std::exchange(is_stopping, true)) {
      return;
    }
  }
  worker.stop();
  commit_requests();
  queue.finish(options.patience_at_the_end);
  renderer.stop();
  publish_figures();
}

milliseconds outbox::impl::work() {
  if (queue.stats().in_flight >= kBusyInFlight) std::this_thread::sleep_for(kBusyCommitInterval);
  if (!commit_requests()) {
    return kPauseAfterFailure;
  }
  try {
    auto const is_sending_now = is_sending.load();
    if (is_sending_now) {
      queue.send_due();
    }
    publish_figures();
    return is_sending_now ? queue.time_to_next() : milliseconds::max();
  } catch (sql::error const& e) {
    report_failure("sending queued messages", e);
    return kPauseAfterFailure;
  }
}

// One transaction for all requests and receipts. False if it failed.
bool outbox::impl::commit_requests() {
  auto batch = std::vector<outbox_request>{};
  {
    auto const guard = std::lock_guard{mutex};
    batch.swap(requests);
  }
  auto addresses = decltype(verdicts->is_refused){};
  {
    auto const guard = std::lock_guard{verdicts->mutex};
    addresses.swap(verdicts->is_refused);
  }
  auto const now = time.now();
  auto const may_be_corrected = tidied_at == instant{} || now < tidied_at;
  auto const is_tidying = may_be_corrected || now >= tidied_at + kTidyEvery;
  auto outcomes = std::vector<result<void>>{};
  auto const changes = [&] {
    for (auto& request : batch) {
      outcomes.push_back(request.apply());
    }
    for (auto const& [key, is_refused] : addresses) {
      is_refused ? queue.rows().add_bounce(key, now) : queue.rows().remove_bounce(key);
    }
    if (may_be_corrected) queue.rows().make_due_if_dated_ahead(now);
    if (is_tidying && !is_in_doubt(time)) {
      queue.rows().remove_bounces_before(now - kBounceKept);
      remove_ended_calls(queue.rows().connection(), now);
      queue.rows().remove_ended(letter_state::sent, now - kSentKept);
      queue.rows().remove_ended(letter_state::failed, now - kFailedKept);
    }
  };
  auto is_durable = false;
  try {
    auto const has_changes = !batch.empty() || !addresses.empty() || is_tidying;
    queue.commit(has_changes ? std::function<void()>{changes} : nullptr);
    is_durable = true;
    tidied_at = is_tidying ? now : tidied_at;
    publish_figures();
  } catch (std::exception const& e) {  // nothing was stored
    outcomes.assign(batch.size(), refuse(report_failure("queueing messages", e)));
  }
  for (auto i = std::size_t{0}; i < batch.size(); ++i) {
    batch[i].done(outcomes[i]);
  }
  return is_durable;
}

void outbox::impl::publish_figures() {
  auto const now = queue.stats();
  auto const guard = std::lock_guard{mutex};
  figures = {.waiting = now.waiting,
             .under_way = now.in_flight,
             .sent = now.sent,
             .postponed = now.postponed,
             .failed = now.failed};
}

std::int64_t outbox::impl::key_of(std::string const& text, std::string const& address) const {
  auto const both = text + ' ' + address;
  return static_cast<std::int64_t>(
      first_u64(hmac_sha256(options.topic_key, chepiao::bytes_of(both))) | 1U);
}

// 0 if the letter lacks the fact.
std::int64_t outbox::impl::take_key(letter& about, char const* fact) const {
  auto const found = about.facts.extract(fact);
  return found.empty() ? 0 : key_of(found.mapped(), recipient_of(about).address);
}

std::uint64_t outbox::impl::add(letter about) {
  auto const to = recipient_of(about);
  auto const topic = take_key(about, kTopicFact);
  auto const news = take_key(about, kNewsFact);
  // No mail server has such an address (RFC 2606). It stands for a push channel.
  auto const is_push = to.address.ends_with(".invalid");
  auto const reference = about.facts.find(kReferenceFact);
  auto const booking = reference == about.facts.end() ? "" : reference->second;
  return queue.add(
      {.kind = std::to_underlying(about.kind),
       .is_urgent = is_urgent(about.kind),
       .give_up_at = worth_until(about, time.now()),
       .content = bytes_of(about),
       .trace = {.to = masked(to), .said = {}, .booking = booking},
       .lane = is_push || is_phone_number(to.address) ? delivery_lane::direct : delivery_lane::mail,
       .goes_first = is_disruption(about.kind) || about.kind == letter_kind::departure_message,
       .topic = topic,
       .news = news});
}

void outbox::impl::add(owed_news const& news,
                       std::uint64_t seq,
                       std::optional<std::uint64_t> letter) {
  auto const subject = to_text(news.booking) + to_text(news.departure);
  add_call(queue.rows().connection(),
           {.id = key_of(std::to_string(seq), subject),
            .booking = news.booking,
            .departure = news.departure,
            .news = news.kind,
            .written_at = time.now(),
            .ends_at = news.ends_at},
           letter);
}

bool outbox::impl::is_to(letter_row const& row, std::string const& address) const {
  try {
    return !row.content.empty() &&
           recipient_of(letter_in(seal.open(row.content, row.id))).address == address;
  } catch (corrupt_bytes const&) {  // it can be neither read nor sent
    return false;
  }
}

void outbox::impl::forget(std::string const& address, instant posted_until) {
  constexpr auto kAtOnce = std::size_t{256};
  constexpr auto kNewest = std::uint64_t{std::numeric_limits<std::int64_t>::max()};
  queue.rows().remove_bounce(key_of(kBounceTopic, address));
  for (auto const state : {letter_state::waiting, letter_state::failed}) {
    auto page = queue.rows().page(state, kNewest, kAtOnce);
    for (; !page.empty(); page = queue.rows().page(state, page.back().id, kAtOnce)) {
      for (auto const& row : page) {
        if (row.posted_at <= posted_until && is_to(row, address)) {
          std::ignore = queue.drop(row.id);
        }
      }
    }
  }
}

delivery outbox::impl::route(letter_row const& row, std::string_view content) {
  auto about = letter_in(content);
  if (is_phone_number(about.to)) {
    return texts.route(std::move(about),
                       options.operator_name ? options.operator_name() : options.from.name,
                       trace_of(row, seal).said);
  }
  // A hash of the ciphertext cannot be guessed, and is the same for every attempt.
  auto const head = mail_head{.from = sender.get().value_or(options.from),
                              .to = recipient_of(about),
                              .at = row.posted_at,
                              .id = to_hex(sha256_of(row.content)).substr(0, 32),
                              .in = about.in};
  auto const may_lack_files =
      row.attempts >= kRenderingAttemptsMax && trace_of(row, seal).said == kRenderingFailed;
  auto start = [this, email = outgoing_email{std::move(about), head, may_lack_files}](
                   carrier::on_receipt done) mutable {
    email.done = std::move(done);
    dispatch(std::move(email));
  };
  // An email's topic keeps its order, and an agency with many bookings must not hold up others.
  auto const is_ordered = row.lane == delivery_lane::mail && row.topic != 0;
  return {.destination = is_ordered ? "" : head.to.address, .send = std::move(start)};
}

void outbox::impl::dispatch(outgoing_email email) {
  if (!assets.files || !email.about.facts.contains(kFilesOfFact)) {
    send(email, {});
    return;
  }
  auto const is_queued = renderer.run(
      urgency::money, [this, job = std::move(email)]() mutable { render_and_send(job); });
  CHECK(is_queued);  // it has room for all that may be under way
}

void outbox::impl::render_and_send(outgoing_email& email) {
  auto files = std::vector<mail_attachment>{};
  try {
    files = assets.files(email.about);
  } catch (std::exception const& e) {
    report_failure("rendering the attachments of an email", e);
    if (!email.may_lack_files) {
      email.done({.is = receipt::outcome::try_again, .said = kRenderingFailed});
      return;
    }
  }
  send(email, std::move(files));
}

void outbox::impl::send(outgoing_email& email, std::vector<mail_attachment> files) {
  // Shared, so that an exception ends the attempt and frees its slot on either thread.
  auto const done = std::make_shared<carrier::on_receipt>(std::move(email.done));
  try {
    auto& from = email.head.from;
    auto const signature =
        options.operator_name ? translated(options.operator_name(), email.head.in) : from.name;
    if (from.name.empty()) {
      from.name = signature;
    }
    auto const text = text_of(email.about, signature.empty() ? from.address : signature,
                              assets.brand ? assets.brand() : email_brand{}, std::move(files));
    auto message = mail{.from = from.address,
                        .to = email.head.to.address,
                        .message = mail_message(email.head, text),
                        .id = email.head.id,
                        .about = std::move(email.about)};
    auto const guard = std::lock_guard{carrier_mutex};
    way.carry(std::move(message), [to = email.head.to, done, seen = verdicts,
                                   key = key_of(kBounceTopic, email.head.to.address)](receipt got) {
      if (got.is_gone || got.is == receipt::outcome::taken) {
        auto const lock = std::lock_guard{seen->mutex};
        seen->is_refused.emplace_back(key, got.is_gone);
      }
      got.said = with_masked(std::move(got.said), to);
      (*done)(std::move(got));
    });
  } catch (std::exception const& e) {
    report_failure("handing a message to its transport", e);
    (*done)({.is = receipt::outcome::try_again, .said = "could not be handed over"});
  }
}

outbox::outbox(std::filesystem::path const& data_folder,
               outbox_options options,
               letter_seal seal,
               carrier& way,
               clock& time)
    : impl_{std::make_unique<impl>(data_folder, std::move(options), std::move(seal), way, time)} {}

outbox::~outbox() {
  stop();
}

void outbox::set_sender(std::optional<mail_address> from) {
  auto const has_server = from.has_value();
  impl_->sender.set(std::move(from));
  if (!has_server) return;
  auto const apply = [&self = *impl_] {
    self.queue.use_new_mail_server();
    return result<void>{};
  };
  impl_->submit({.apply = apply, .done = [](result<void> const&) {}});
}

bool outbox::sends_email() const {
  return impl_->sender.get().has_value();
}

void outbox::set_sms(std::shared_ptr<sms_service const> provider) {
  auto const has_provider = provider != nullptr;
  impl_->texts.service.set(std::move(provider));
  if (!has_provider) return;
  auto const apply = [&self = *impl_] {
    self.queue.rows().make_all_due(delivery_lane::direct, self.time.now());
    return result<void>{};
  };
  impl_->submit({.apply = apply, .done = [](result<void> const&) {}});
}

std::shared_ptr<sms_service const> outbox::sms_provider() const {
  return impl_->texts.service.get();
}

bool outbox::sends_text(std::string_view number, message_subject about) const {
  auto const provider = sms_provider();
  return provider && provider->accepts(number) &&
         (about == message_subject::booking || about == message_subject::disruption ||
          (about == message_subject::watch_search && provider->takes_watch_news(number)));
}

bool outbox::has_bounced(std::string const& address) const {
  auto const guard = std::lock_guard{impl_->reader_mutex};
  return impl_->reader.has_bounce(impl_->key_of(kBounceTopic, address));
}

bool outbox::reaches(std::string_view address) const {
  return is_phone_number(address) ? sends_text(address, message_subject::booking)
                                  : sends_email() && mail_address_in(address);
}

void outbox::use_assets(email_assets assets) {
  CHECK(!impl_->is_sending);
  impl_->assets = std::move(assets);
  impl_->is_sending = true;
  wake();
}

void outbox::post(letter about, on_written tell) {
  if (auto shape = check_letter(about); !shape) {
    tell(std::move(shape));
  } else if (auto const full = impl_->why_full(is_urgent(about.kind))) {
    tell(refuse(*full));
  } else {
    auto apply = [&self = *impl_, about = std::move(about)] {
      self.add(about);
      return result<void>{};
    };
    impl_->submit({.apply = std::move(apply), .done = std::move(tell)});
  }
}

void outbox::post_all(std::vector<letter> all,
                      std::vector<owed_news> owed,
                      std::uint64_t seq,
                      on_written tell) {
  auto const is_any_urgent =
      std::ranges::any_of(all, [](letter const& one) { return is_urgent(one.kind); });
  if (auto const full = impl_->why_full(is_any_urgent); full && !all.empty()) {
    tell(refuse(*full));
    return;
  }
  auto apply = [&self = *impl_, letters = std::move(all), news = std::move(owed), seq] {
    auto ids = std::vector<std::optional<std::uint64_t>>{};
    ids.reserve(letters.size());
    for (auto const& one : letters) {
      ids.push_back(check_letter(one) ? std::optional{self.add(one)} : std::nullopt);
    }
    for (auto const& each : news) {
      self.add(each, seq, each.letter ? ids.at(*each.letter) : std::nullopt);
    }
    self.queue.rows().set_position(seq);
    return result<void>{};
  };
  impl_->submit({.apply = std::move(apply), .done = std::move(tell)});
}

std::optional<std::uint64_t> outbox::position() {
  auto const guard = std::lock_guard{impl_->reader_mutex};
  return impl_->reader.position();
}

std::vector<sent_letter> outbox::list(letter_state state, std::uint64_t before, std::size_t limit) {
  auto const guard = std::lock_guard{impl_->reader_mutex};
  auto const rows =
      impl_->reader.page(state, before, std::clamp(limit, std::size_t{1}, kPageLettersMax));
  auto out = std::vector<sent_letter>{};
  for (auto const& row : rows) {
    auto left = trace_of(row, impl_->seal);
    out.push_back({.id = row.id,
                   .kind = static_cast<letter_kind>(row.kind),
                   .state = row.state,
                   .to = std::move(left.to),
                   .said = std::move(left.said),
                   .attempts = row.attempts,
                   .posted_at = row.posted_at,
                   .next_at = row.next_at,
                   .can_retry = !row.content.empty(),
                   .booking = std::move(left.booking)});
  }
  return out;
}

void outbox::retry(std::uint64_t id, on_written tell) {
  auto const apply = [&self = *impl_, id] {
    return self.queue.retry(id, worth_until(letter{}, self.time.now()));
  };
  impl_->submit({.apply = apply, .done = std::move(tell)});
}

void outbox::drop(std::uint64_t id, on_written tell) {
  impl_->submit(
      {.apply = [&self = *impl_, id] { return self.queue.drop(id); }, .done = std::move(tell)});
}

void outbox::drop_topics(std::vector<std::string> topics, std::string address, on_written tell) {
  auto apply = [&self = *impl_, all = std::move(topics), to = std::move(address)] {
    for (auto const& each : all) {
      self.queue.drop_topic(self.key_of(each, to));
    }
    return result<void>{};
  };
  impl_->submit({.apply = std::move(apply), .done = std::move(tell)});
}

std::vector<passenger_call> outbox::calls(std::size_t limit) {
  auto const guard = std::lock_guard{impl_->reader_mutex};
  return due_calls(impl_->reader.connection(), impl_->time.now(), limit);
}

void outbox::end_call(std::int64_t id, on_written tell) {
  auto const apply = [&self = *impl_, id] {
    remove_call(self.queue.rows().connection(), id);
    return result<void>{};
  };
  impl_->submit({.apply = apply, .done = std::move(tell)});
}

void outbox::forget(std::string address, on_written tell, instant posted_until) {
  auto apply = [&self = *impl_, to = std::move(address), posted_until] {
    self.forget(to, posted_until);
    return result<void>{};
  };
  impl_->submit({.apply = std::move(apply), .done = std::move(tell)});
}

outbox_figures outbox::figures() const {
  auto const guard = std::lock_guard{impl_->mutex};
  return impl_->figures;
}

void outbox::wake() {
  impl_->worker.ring();
}

void outbox::stop() {
  impl_->stop();
}

}  // namespace chepiao::outbound
