#include "retail/order_notices/order_letters.h"

#include <algorithm>
#include <condition_variable>
#include <deque>
#include <exception>
#include <iterator>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

#include "platform/base/await_result.h"
#include "platform/base/bytes.h"
#include "platform/base/failure.h"
#include "platform/base/order_reference.h"
#include "platform/runtime/bell_thread.h"
#include "retail/order_notices/change_facts.h"
#include "retail/order_notices/order_news.h"
#include "retail/order_notices/order_words.h"
#include "retail/order_notices/own_channels.h"
#include "sales/read_model/begun_payments.h"

namespace chepiao {
namespace {

using outbound::letter;
using outbound::letter_kind;

constexpr auto kNewsMax = std::size_t{262'144};  // some 13 MB
constexpr auto kNewsAtOnce = std::size_t{256};
constexpr auto kRowsUntold = std::uint64_t{4096};
// The order store waits for more to come, too; to ask it to hurry would cost the sale.
constexpr auto kRetryInterval = milliseconds{100};
constexpr auto kPauseAfterRefusal = milliseconds{1000};
constexpr auto kRoomWithin = seconds{10};  // a sale does not wait for a mail server

// Nothing if the tickets whose train changed are gone by now.
std::optional<letter> letter_about(timetable const& schedule,
                                   order_news const& news,
                                   stored_order const& order,
                                   recipient const& to) {
  auto const amount = news.kind == letter_kind::waitlist_ended ? order.returned : news.amount;
  auto out = letter{.to = to.address,
                    .in = to.speaks,
                    .kind = news.kind,
                    .facts = {{"order", to_text(order.order)},
                              {"journey", journey_of(order, news.tickets, to.speaks)},
                              {"until", deadline_of(schedule, order)},
                              {"total", words_of(order.total, order.money)},
                              {"amount", words_of(amount, order.money)},
                              {"fee", words_of(news.fee, order.money)}},
                    .deadline = order.expires_at};
  if (news.kind == outbound::letter_kind::order_ticketed) {
    out.facts.merge(delay_facts(order));
  } else if (outbound::is_train_change(news.kind)) {
    auto facts = change_facts(news.kind, order, news.tickets, to.speaks);
    if (facts.empty()) {
      return std::nullopt;
    }
    facts["order"] = to_text(order.order);
    out.facts = std::move(facts);
  }
  out.facts["reference"] = to_text(reference_of(order.order));
  if (order.is_test) {
    out.facts[outbound::kTestFact] = "true";
  }
  return out;
}

}  // namespace

// News of one row of the journal, which is told as a whole.
struct row_of_news {
  std::uint64_t seq = 0;
  std::vector<order_news> news;
};

struct order_letters::impl {
  impl(parts p, std::uint64_t begins_after)
      : with{std::move(p)},
        payments{with.data_folder},
        seen{begins_after},
        queued_up_to{begins_after} {
    worker.start([this] { return work(); });
  }

  bool is_full() const { return queued >= kNewsMax; }
  milliseconds work();
  bool take_batch();
  std::vector<letter> write(std::vector<row_of_news> const&);
  void write(order_news, std::vector<letter>&);
  bool is_worth_a_letter(order_news const&, stored_order const&) const;
  bool is_to_be_paid(stored_order const&) const;
  bool post(std::vector<letter> const&, std::uint64_t seq);

  parts const with;
  begun_payments payments;         // read by the thread only
  std::vector<row_of_news> batch;  // taken from the queue and not stored yet; the worker's
  mutable std::mutex mutex;
  std::condition_variable room;
  std::deque<row_of_news> queue;
  std::size_t queued = 0;          // news in it
  std::uint64_t seen = 0;          // the newest row
  std::uint64_t queued_up_to = 0;  // the newest that was put in the queue
  bool has_started = false;
  bool has_given_up = false;
  bool is_stopping = false;
  bool is_idle = true;  // only then is the worker woken, so that it keeps its retry delays
  bell_thread worker{"letters"};
};

milliseconds order_letters::impl::work() {
  if (batch.empty() && !take_batch()) {
    return milliseconds::max();
  }
  auto const seq = batch.back().seq;
  if (with.projected.applied_seq() < seq) {
    return kRetryInterval;
  }
  try {
    if (post(write(batch), seq)) {
      batch.clear();
      return milliseconds{0};
    }
  } catch (std::exception const& e) {
    report_failure("writing emails about orders", e);
  }
  return kPauseAfterRefusal;
}

// False if the queue is empty.
bool order_letters::impl::take_batch() {
  auto const guard = std::lock_guard{mutex};
  for (auto count = std::size_t{0}; !queue.empty() && count < kNewsAtOnce;) {
    count += queue.front().news.size();
    queued -= queue.front().news.size();
    batch.push_back(std::move(queue.front()));
    queue.pop_front();
  }
  room.notify_all();
  is_idle = batch.empty();
  return !is_idle;
}

std::vector<letter> order_letters::impl::write(std::vector<row_of_news> const& rows) {
  auto out = std::vector<letter>{};
  for (auto const& row : rows) {
    for (auto const& news : row.news) {
      write(news, out);
    }
  }
  return out;
}

void order_letters::impl::write(order_news news, std::vector<letter>& out) {
  if (news.payment) {
    auto const begun = payments.find(*news.payment);
    if (!begun) {
      return;
    }
    news.order = begun->order;
    news.amount = begun->amount;
  }
  auto const order = with.orders.find(news.order);
  if (!order || !is_worth_a_letter(news, *order)) {
    return;
  }
  try {
    for (auto const& to : with.who(order->account, news.kind)) {
      if (auto one = letter_about(with.catalog.current()->schedule(), news, *order, to)) {
        if (with.add_link) {
          with.add_link(*order, *one);
        }
        out.push_back(*std::move(one));
      }
    }
  } catch (corrupt_bytes const&) {
    // What is kept of one account is damaged: the letters of all others go on.
  }
}

bool order_letters::impl::is_worth_a_letter(order_news const& news,
                                            stored_order const& order) const {
  if (news.job) {
    auto const job = with.jobs.find(*news.job);
    return job && job->account == order.account && is_to_be_paid(order);
  }
  return news.kind != letter_kind::waitlist_ended ||
         (order.waits_for && order.returned > minor_units{});
}

bool order_letters::impl::is_to_be_paid(stored_order const& order) const {
  return (order.status == order_status::reserved || order.status == order_status::init) &&
         order.expires_at > with.time.now();
}

bool order_letters::impl::post(std::vector<letter> const& letters, std::uint64_t seq) {
  auto const stored =
      await_result<void>([&](auto done) { with.box.post_all(letters, seq, std::move(done)); });
  return stored.has_value();
}

order_letters::order_letters(parts with, std::uint64_t begins_after)
    : impl_{std::make_unique<impl>(std::move(with), begins_after)} {}

order_letters::~order_letters() {
  stop();
}

void order_letters::on_durable(std::uint64_t seq, shared_records const& records) {
  auto news = std::vector<order_news>{};
  for (auto const& each : *records) {
    std::ranges::move(news_in(each), std::back_inserter(news));
  }
  if (impl_->with.only_pushed) {
    std::erase_if(news, [](order_news const& each) { return !is_pushed(each.kind); });
  }
  auto lock = std::unique_lock{impl_->mutex};
  impl_->room.wait_for(lock, kRoomWithin, [this] {
    return !impl_->is_full() || impl_->has_started || impl_->has_given_up || impl_->is_stopping;
  });
  if (!impl_->has_given_up && impl_->is_full()) {
    impl_->has_given_up = true;
    if (impl_->with.on_given_up) {
      impl_->with.on_given_up();
    }
  }
  if (impl_->has_given_up) {
    return;
  }
  impl_->seen = seq;
  // A start reads what comes after the newest row that was told: it is to be little.
  if (!news.empty() || seq - impl_->queued_up_to >= kRowsUntold) {
    impl_->queued_up_to = seq;
    impl_->queued += news.size();
    impl_->queue.push_back({.seq = seq, .news = std::move(news)});
    if (std::exchange(impl_->is_idle, false)) {
      impl_->worker.ring();
    }
  }
}

void order_letters::has_started() {
  auto const guard = std::lock_guard{impl_->mutex};
  impl_->has_started = true;
}

void order_letters::stop() {
  auto lock = std::unique_lock{impl_->mutex};
  if (std::exchange(impl_->is_stopping, true)) {
    return;
  }
  lock.unlock();
  impl_->room.notify_all();
  impl_->worker.stop();
  lock.lock();
  // Rows without news behind the last letters need not be read again.
  if (impl_->batch.empty() && impl_->queue.empty() && !impl_->has_given_up) {
    auto const end = impl_->seen;
    lock.unlock();
    impl_->post({}, end);
  }
}

}  // namespace chepiao
