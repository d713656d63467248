#include "notify/outbox/outbox.h"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <exception>
#include <map>
#include <mutex>
#include <thread>
#include <utility>

#include <pthread.h>

#include "notify/outbox/letter_bytes.h"
#include "notify/outbox/letter_schedule.h"
#include "notify/outbox/letter_text.h"
#include "platform/base/bytes.h"
#include "platform/db/sqlite.h"

namespace chepiao::outbound {
namespace {

constexpr auto kFactBytesMax = std::size_t{8192};
constexpr auto kErrandsMax = std::size_t{8192};
constexpr auto kPageLettersMax = std::size_t{200};
constexpr auto kTidyEvery = std::chrono::hours{1};
// The wall clock may be set: it is looked at again at least this often.
constexpr auto kSleepLongest = milliseconds{10'000};
constexpr auto kPauseAfterFailure = milliseconds{1000};

using on_written = std::move_only_function<void(result<void>)>;

result<void> check_letter(letter const& about) {
  if (!mail_address_in(about.to)) {
    return refuse(refusal_code::invalid_field, "to");
  }
  if (auto missing = missing_fact(about)) {
    return refuse(refusal_code::invalid_field, std::move(*missing));
  }
  for (auto const& [name, fact] : about.facts) {
    if (fact.size() > kFactBytesMax) {
      return refuse(refusal_code::invalid_field, name);
    }
  }
  return {};
}

}  // namespace

// Something that changes the database, and who waits for it.
struct outbox_errand {
  std::move_only_function<result<void>(letter_book&)> work;
  on_written tell;
};

struct outbox_receipt {
  std::uint64_t letter = 0;
  receipt what;
};

// What other threads leave for that of the outbox. A carrier that answers late may outlive it.
struct outbox_inbox {
  std::mutex mutex;
  std::condition_variable bell;
  std::vector<outbox_errand> errands;
  std::vector<outbox_receipt> receipts;
  bool is_woken = false;
  bool is_stopping = false;
};

struct outbox::impl {
  impl(std::filesystem::path const& folder, outbox_options o, letter_seal s, carrier& c, clock& t)
      : options{std::move(o)},
        seal{std::move(s)},
        way{c},
        time{t},
        book{folder / "outbox.db", seal, time},
        reader{open_letter_reader(folder / "outbox.db")} {
    figures.waiting = book.waiting();
    thread = std::thread{[this] { run(); }};
    ::pthread_setname_np(thread.native_handle(), "outbox");
  }

  std::optional<refusal_code> why_full(bool is_urgent_letter) const;
  void leave(outbox_errand);
  void stop();

  // On the thread.
  void run();
  bool write(std::vector<outbox_errand>&);
  void count(std::vector<std::optional<letter_state>> const&);
  milliseconds send_due();
  void begin_letters();
  enum class begun : std::uint8_t { yes, no, no_room };
  begun begin(std::uint64_t id);
  bool has_room_for(mail const&) const;
  milliseconds sleep_time();

  outbox_options const options;
  letter_seal const seal;
  carrier& way;
  clock& time;
  letter_book book;
  struct destination {
    std::string to;
    bool is_urgent = false;
  };
  std::map<std::uint64_t, destination> under_way;
  std::vector<outbox_receipt> unwritten;  // receipts that the disk did not take yet
  instant tidied_at{};

  std::shared_ptr<outbox_inbox> const inbox = std::make_shared<outbox_inbox>();
  mutable std::mutex figures_mutex;
  outbox_figures figures;
  std::mutex reader_mutex;
  letter_rows reader;
  std::mutex stop_mutex;
  std::thread thread;
};

std::optional<refusal_code> outbox::impl::why_full(bool is_urgent_letter) const {
  auto const guard = std::lock_guard{figures_mutex};
  auto const places = is_urgent_letter ? options.waiting_max : options.waiting_max / 2;
  return figures.waiting >= places ? std::optional{refusal_code::overloaded} : std::nullopt;
}

void outbox::impl::leave(outbox_errand next) {
  auto lock = std::unique_lock{inbox->mutex};
  if (inbox->is_stopping || inbox->errands.size() >= kErrandsMax) {
    auto const why = inbox->is_stopping ? refusal_code::stopping : refusal_code::overloaded;
    lock.unlock();
    next.tell(refuse(why));
    return;
  }
  inbox->errands.push_back(std::move(next));
  lock.unlock();
  inbox->bell.notify_one();
}

void outbox::impl::stop() {
  auto const once = std::lock_guard{stop_mutex};
  {
    auto const guard = std::lock_guard{inbox->mutex};
    inbox->is_stopping = true;
  }
  inbox->bell.notify_one();
  if (thread.joinable()) {
    thread.join();
  }
}

void outbox::impl::run() {
  auto lock = std::unique_lock{inbox->mutex};
  auto const has_something = [this] {
    return !inbox->errands.empty() || !inbox->receipts.empty() || inbox->is_woken;
  };
  while (!inbox->is_stopping || has_something()) {
    inbox->is_woken = false;
    auto errands = std::exchange(inbox->errands, {});
    std::ranges::move(std::exchange(inbox->receipts, {}), std::back_inserter(unwritten));
    auto const goes_on = !inbox->is_stopping;
    lock.unlock();
    auto const sleep = write(errands) && goes_on ? send_due() : kPauseAfterFailure;
    lock.lock();
    inbox->bell.wait_for(lock, sleep, [&] { return inbox->is_stopping || has_something(); });
  }
  // Those under way are most probably taken: to know it saves sending them again.
  auto const end = std::chrono::steady_clock::now() + options.patience_at_the_end;
  while (!under_way.empty() && inbox->bell.wait_until(lock, end, has_something)) {
    std::ranges::move(std::exchange(inbox->receipts, {}), std::back_inserter(unwritten));
    inbox->is_woken = false;
    lock.unlock();
    auto none = std::vector<outbox_errand>{};
    write(none);
    lock.lock();
  }
}

// False when the disk takes nothing.
bool outbox::impl::write(std::vector<outbox_errand>& errands) {
  auto const now = time.now();
  auto const is_tidying = now >= tidied_at + kTidyEvery;
  if (errands.empty() && unwritten.empty() && !is_tidying) {
    return true;
  }
  auto outcomes = std::vector<result<void>>{};
  auto states = std::vector<std::optional<letter_state>>{};
  auto is_durable = false;
  try {
    book.write([&] {
      for (auto& errand : errands) {
        outcomes.push_back(errand.work(book));
      }
      for (auto const& told : unwritten) {
        states.push_back(book.note(told.letter, told.what));
      }
      if (is_tidying) {
        book.tidy();
      }
    });
    is_durable = true;
    tidied_at = is_tidying ? now : tidied_at;
    count(states);
  } catch (std::exception const&) {  // a full disk: whoever waits is told that nothing was stored
    outcomes.assign(errands.size(), refuse(refusal_code::storage_full));
  }
  for (auto i = std::size_t{0}; i < errands.size(); ++i) {
    errands[i].tell(outcomes[i]);
  }
  return is_durable;
}

// What became of `unwritten`, which is written now.
void outbox::impl::count(std::vector<std::optional<letter_state>> const& states) {
  for (auto const& told : unwritten) {
    under_way.erase(told.letter);
  }
  unwritten.clear();
  auto const guard = std::lock_guard{figures_mutex};
  figures.waiting = book.waiting();
  figures.sent += static_cast<std::uint64_t>(std::ranges::count(states, letter_state::sent));
  figures.postponed +=
      static_cast<std::uint64_t>(std::ranges::count(states, letter_state::waiting));
  figures.failed += static_cast<std::uint64_t>(std::ranges::count(states, letter_state::failed));
}

void outbox::impl::begin_letters() {
  constexpr auto kLookedAt = std::size_t{256};
  if (under_way.size() < options.under_way_max) {
    for (auto const id : book.due(kLookedAt)) {  // urgent ones first; those under way are still due
      if (!under_way.contains(id) && begin(id) == begun::no_room) {
        break;
      }
    }
  }
  auto const guard = std::lock_guard{figures_mutex};
  figures.under_way = under_way.size();
}

// A server that takes its time, or a channel that never answers, does not hold up those who have
// minutes to pay for a seat.
bool outbox::impl::has_room_for(mail const& next) const {
  auto const others =
      std::ranges::count_if(under_way, [](auto const& each) { return !each.second.is_urgent; });
  return under_way.size() < options.under_way_max &&
         (is_urgent(next.about.kind) || std::cmp_less(others, (options.under_way_max + 1) / 2));
}

outbox::impl::begun outbox::impl::begin(std::uint64_t id) {
  auto const tell = [to = inbox, id](receipt what) {
    {
      auto const guard = std::lock_guard{to->mutex};
      to->receipts.push_back({.letter = id, .what = std::move(what)});
    }
    to->bell.notify_one();
  };
  auto next = std::optional<mail>{};
  try {
    next = book.mail_of(id, options.from);
  } catch (corrupt_bytes const& e) {  // nothing will mend it
    under_way.emplace(id, destination{});
    tell({.is = receipt::outcome::refused, .said = e.what()});
  }
  if (!next) {
    return begun::no;
  }
  if (!has_room_for(*next)) {
    return begun::no_room;
  }
  auto to = mail_address{.name = {}, .address = next->to};
  if (std::ranges::any_of(under_way,
                          [&](auto const& each) { return each.second.to == to.address; })) {
    return begun::no;
  }
  under_way.emplace(id, destination{.to = to.address, .is_urgent = is_urgent(next->about.kind)});
  try {
    way.carry(*std::move(next), [tell, to = std::move(to)](receipt what) {
      what.said = with_masked(std::move(what.said), to);
      tell(std::move(what));
    });
  } catch (std::exception const&) {  // what the way needs cannot be read; perhaps it can later
    tell({.is = receipt::outcome::try_again, .said = "could not be handed over"});
  }
  return begun::yes;
}

milliseconds outbox::impl::sleep_time() {
  auto const next = book.next_due();
  return next ? std::clamp(*next - time.now(), milliseconds{0}, kSleepLongest) : kSleepLongest;
}

// What is due, and how long there is nothing else to do.
milliseconds outbox::impl::send_due() {
  try {
    begin_letters();
    return sleep_time();
  } catch (sqlite::error const&) {  // the disk does not read; perhaps it does later
    return kPauseAfterFailure;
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

void outbox::post(letter about, on_written tell) {
  if (auto shape = check_letter(about); !shape) {
    tell(std::move(shape));
  } else if (auto const full = impl_->why_full(is_urgent(about.kind))) {
    tell(refuse(*full));
  } else {
    impl_->leave({.work =
                      [l = std::move(about)](letter_book& book) {
                        book.add(l);
                        return result<void>{};
                      },
                  .tell = std::move(tell)});
  }
}

void outbox::post_all(std::vector<letter> all, std::uint64_t seq, on_written tell) {
  std::erase_if(all, [](letter const& one) { return !check_letter(one); });
  auto const is_any_urgent =
      std::ranges::any_of(all, [](letter const& one) { return is_urgent(one.kind); });
  if (auto const full = impl_->why_full(is_any_urgent); full && !all.empty()) {
    tell(refuse(*full));
    return;
  }
  impl_->leave({.work =
                    [letters = std::move(all), seq](letter_book& book) {
                      for (auto const& one : letters) {
                        book.add(one);
                      }
                      book.set_position(seq);
                      return result<void>{};
                    },
                .tell = std::move(tell)});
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
                   .kind = row.kind,
                   .state = row.state,
                   .to = std::move(left.to),
                   .said = std::move(left.said),
                   .attempts = row.attempts,
                   .posted_at = row.posted_at,
                   .next_at = row.next_at,
                   .can_retry = !row.content.empty()});
  }
  return out;
}

void outbox::retry(std::uint64_t id, on_written tell) {
  impl_->leave(
      {.work = [id](letter_book& book) { return book.retry(id); }, .tell = std::move(tell)});
}

void outbox::drop(std::uint64_t id, on_written tell) {
  impl_->leave(
      {.work = [id](letter_book& book) { return book.drop(id); }, .tell = std::move(tell)});
}

void outbox::forget(std::string address, on_written tell) {
  impl_->leave({.work =
                    [to = std::move(address)](letter_book& book) {
                      book.forget(to);
                      return result<void>{};
                    },
                .tell = std::move(tell)});
}

outbox_figures outbox::figures() const {
  auto const guard = std::lock_guard{impl_->figures_mutex};
  return impl_->figures;
}

void outbox::wake() {
  {
    auto const guard = std::lock_guard{impl_->inbox->mutex};
    impl_->inbox->is_woken = true;
  }
  impl_->inbox->bell.notify_one();
}

void outbox::stop() {
  impl_->stop();
}

}  // namespace chepiao::outbound
