#include "agency/host/host.h"

#include <algorithm>
#include <atomic>
#include <exception>
#include <map>
#include <mutex>
#include <utility>

#include "agency/host/core.h"
#include "agency/host/notice_queues.h"
#include "agency/host/pages.h"
#include "agency/host/pnr_retention.h"
#include "agency/host/reading.h"
#include "agency/host/rides.h"
#include "agency/host/ticket_numbering.h"
#include "agency/host/verbs.h"
#include "identity/accounts/identity.h"
#include "identity/accounts/key_keeper.h"
#include "platform/base/failure.h"
#include "platform/crypto/hash.h"
#include "platform/text/byte_view.h"
#include "platform/text/text.h"

namespace chepiao::host {
namespace {

// A terminal has one, a person one for each window: nobody can take what hundreds of others need.
constexpr auto kSessionsMax = std::size_t{4'096};
constexpr auto kKeptForTerminals = std::size_t{1'024};
constexpr auto kSessionsPerUserMax = std::ptrdiff_t{32};
constexpr auto kCommandsMax = std::size_t{32};  // in one text
constexpr auto kTerminalMax = std::size_t{32};
constexpr auto kKeyMax = std::size_t{128};
constexpr auto kNamesPurpose = "names of bookings and tickets";

bool is_terminal(std::string_view text) {
  return !text.empty() && text.size() <= kTerminalMax && std::ranges::all_of(text, [](char c) {
    return is_letter(c) || is_digit(c) || c == '-' || c == '_';
  });
}

screen refused_by(why_not why) {
  return screen_of(no(why).error());
}

}  // namespace

struct sessions::impl {
  explicit impl(parts p)
      : with{std::move(p)},
        file{with.data_folder},
        records{file, bookings_store().key(with.people.keys().at_start()), with.chance,
                with.people.keys().rotations_at_start()},
        queues{file},
        names{installation_numbers(with.people)} {}

  // One session: used by one command at a time.
  struct place {
    session_state state;
    bool is_used = false;
  };
  // Holds a session until it goes, also when the work is dropped undone.
  class lease {
   public:
    lease(impl& all, std::shared_ptr<place> at) : all_{&all}, at_{std::move(at)} {}
    lease(lease&&) noexcept = default;
    lease& operator=(lease&&) = delete;
    ~lease() { end(); }

    session_state& state() const { return at_->state; }
    void end() {
      if (at_) {
        auto const lock = std::lock_guard{all_->mutex};
        at_->is_used = false;
      }
      at_.reset();
    }

   private:
    impl* all_;
    std::shared_ptr<place> at_;
  };

  asked<lease> enter(workplace const&);
  void make_room();
  bool is_full_for(account_id) const;

  screen work(session_state&, typed const&);
  screen run_all(session_state&, typed const&);
  asked<screen> run_one(session_state&, workplace const&, std::string_view command);
  bool is_forgotten(session_state&) const;
  void look_for(pnr const&);
  std::optional<pnr> find_pnr(std::string_view code);

  parts const with;
  host_file file;
  pnr_records records;
  queue_records queues;
  numbers const names;
  under_way doing;

  std::mutex mutex;
  std::map<workplace, std::shared_ptr<place>> open;
  std::atomic<std::uint64_t> commands{0};
  std::atomic<std::uint64_t> refused{0};
};

// Those that nobody used for some time go.
void sessions::impl::make_room() {
  auto const now = with.time.now();
  std::erase_if(open, [&](auto const& each) {
    return !each.second->is_used && each.second->state.used_at + kIdle < now;
  });
}

bool sessions::impl::is_full_for(account_id user) const {
  auto const first = open.lower_bound({.user = user, .terminal = {}});
  auto const last =
      std::find_if(first, open.end(), [&](auto const& each) { return each.first.user != user; });
  auto const most =
      with.offices.is_terminal(user) ? kSessionsMax : kSessionsMax - kKeptForTerminals;
  return open.size() >= most || std::distance(first, last) >= kSessionsPerUserMax;
}

asked<sessions::impl::lease> sessions::impl::enter(workplace const& at) {
  auto const lock = std::lock_guard{mutex};
  auto found = open.find(at);
  if (found == open.end()) {
    if (is_full_for(at.user)) make_room();
    if (is_full_for(at.user)) return no(why_not::too_many_sessions);
    found = open.emplace(at, std::make_shared<place>()).first;
    found->second->state.used_at = with.time.now();
  }
  if (std::exchange(found->second->is_used, true)) return no(why_not::in_progress);
  return asked<lease>{std::in_place, *this, found->second};
}

// What nobody ended in time is gone; whoever was at it is told.
bool sessions::impl::is_forgotten(session_state& state) const {
  auto const now = with.time.now();
  auto const is_late = std::exchange(state.used_at, now) + kIdle < now;
  if (!is_late) {
    return false;
  }
  state.key.clear();  // whoever comes next has requests of their own
  auto const was_at_it = state.areas[state.current].work.is_changed();
  for (auto& each : state.areas) {
    each.work = {};
    each.priced.reset();
  }
  return was_at_it;
}

asked<screen> sessions::impl::run_one(session_state& state,
                                      workplace const& at,
                                      std::string_view command) {
  auto const found = recognise(command);
  if (!found) return std::unexpected{found.error()};
  if (turns_pages(found->what->word)) return turned(state, found->what->word, found->argument);
  auto const current = turn_parts{with};
  auto const letters = class_letters{current.schedule};
  auto t = turn{.with = current,
                .doing = doing,
                .records = records,
                .queues = queues,
                .letters = letters,
                .names = names,
                .at = at,
                .session = state,
                .now = with.time.now()};
  if (auto const number = t.area().office) {
    t.office = with.offices.office_for(at.user, *number);
  }
  if (found->what->who == wants::office && !t.office) {
    return no(t.area().office ? why_not::office : why_not::sign_in_first);
  }
  follow_timetable(t);
  auto answered = found->what->run(t, found->argument);
  if (!answered) return std::unexpected{std::move(answered).error()};
  state.shown = answered->lines;
  for (auto& line : state.shown) {
    line.erase(line.find_last_not_of(' ') + 1);
  }
  state.page = 0;
  return screen_of(state, *answered);
}

screen sessions::impl::run_all(session_state& state, typed const& what) {
  if (is_forgotten(state)) return refused_by(why_not::idle);
  auto const all = commands_in(what.text);
  if (all.empty()) return refused_by(why_not::format);
  if (all.size() > kCommandsMax) return refused_by(why_not::too_much);
  auto out = screen{};
  for (auto const& each : all) {
    auto shown = run_one(state, what.at, each);
    if (!shown) return screen_of(shown.error());
    out = *std::move(shown);
  }
  return out;
}

screen sessions::impl::work(session_state& state, typed const& what) {
  auto const before = state.key;
  if (!what.key.empty()) {
    state.key = what.key;
  }
  auto out = screen{};
  try {
    out = run_all(state, what);
  } catch (std::exception const& e) {  // nobody knows how far it came
    report_failure("a host command", e);
    out = refused_by(why_not::failed);
  }
  if (!what.key.empty()) {
    state.key = before;
  }
  refused += out.code == "ok" ? 0 : 1;
  return out;
}

numbers installation_numbers(identity const& people) {
  return numbers{hmac_sha256(people.agency_key(), chepiao::bytes_of(kNamesPurpose))};
}

sessions::sessions(parts p) : impl_{std::make_unique<impl>(std::move(p))} {}
sessions::~sessions() = default;

void sessions::type(typed what, on_screen tell) {
  ++impl_->commands;
  auto const refuse_now = [&](on_screen& to, trouble const& why) {
    ++impl_->refused;
    to(screen_of(why));
  };
  if (!is_terminal(what.at.terminal) || what.text.size() > kTextMax || what.key.size() > kKeyMax) {
    return refuse_now(tell, no(why_not::format).error());
  }
  auto entered = impl_->enter(what.at);
  if (!entered) {
    return refuse_now(tell, entered.error());
  }
  auto const to = std::make_shared<on_screen>(std::move(tell));  // also when the work is not taken
  auto const taken = impl_->with.run(
      [all = impl_.get(), at = *std::move(entered), what = std::move(what), to]() mutable {
        auto shown = all->work(at.state(), what);
        at.end();  // whoever reads it may type at once
        (*to)(std::move(shown));
      });
  if (!taken) {
    refuse_now(*to, no(why_not::busy).error());
  }
}

// An order that the core does not know by now it never will.
void sessions::impl::look_for(pnr const& what) {
  auto const order = find_order(with, what.order, what.account);
  if (order) {
    records.prove(what.number);
  } else if (order.error().code == refusal_code::unknown_order) {
    records.drop(what.number);
  }
}

void sessions::tidy() {
  constexpr auto kAtOnce = std::size_t{100};
  auto const now = impl_->with.time.now();
  auto const version = impl_->with.catalog.current();
  auto const before = now - version->limits.key_lifetime;
  for (auto last = std::int64_t{0};;) {
    auto const some = impl_->records.unproven(before, kAtOnce);
    if (some.empty() || some.front().number == last) break;  // the core does not answer now
    last = some.front().number;
    std::ranges::for_each(some, [&](pnr const& each) { impl_->look_for(each); });
  }
  if (auto* const orders = impl_->with.past()) {
    delete_travelled_pnrs(impl_->records, *orders, version->schedule(), now);
  }
  auto const lock = std::lock_guard{impl_->mutex};
  impl_->make_room();
}

void sessions::forget(account_id account) {
  impl_->records.forget(account);
  auto const lock = std::lock_guard{impl_->mutex};
  std::erase_if(impl_->open, [&](auto const& each) { return each.first.user == account; });
}

std::optional<pnr> sessions::impl::find_pnr(std::string_view code) {
  auto const number = names.pnr_in(code);
  return number ? records.find(*number) : std::nullopt;
}

std::optional<pnr_origin> sessions::origin_of(agency::locator code) const {
  auto const found = impl_->find_pnr(code.text());
  return found ? std::optional{host::origin_of(*found, impl_->names)} : std::nullopt;
}

std::optional<order_id> sessions::booking_named(std::string_view text) const {
  if (auto const ticket = impl_->names.ticket_in(text)) {
    auto const series = impl_->records.of_series(ticket->series);
    return series.empty() ? std::nullopt : std::optional{series.front().order};
  }
  return impl_->find_pnr(text).transform([](pnr const& found) { return found.order; });
}

std::vector<pnr_party> sessions::pnrs_of(order_id booking) const {
  auto out = std::vector<pnr_party>{};
  for (auto const& each : impl_->records.of_order(booking)) {
    auto& party = out.emplace_back(pnr_party{host::origin_of(each, impl_->names), {}});
    for (auto const& one : each.text.people) party.passengers.push_back(one.id);
  }
  return out;
}

void sessions::queue_notices(order_store& orders, account_id account) {
  host::queue_notices(orders, impl_->records, impl_->queues, account);
}

void sessions::queue_refund_news(agency::locator code, instant at, std::string const& why) {
  if (auto const found = impl_->find_pnr(code.text())) {
    impl_->queues.add(found->office, {.queue = "RE", .pnr = found->number, .at = at, .why = why});
  }
}

void sessions::backup_to(std::filesystem::path const& folder) const {
  impl_->file.backup_to(folder);
}

figures sessions::count() const {
  auto const lock = std::lock_guard{impl_->mutex};
  return {.sessions = impl_->open.size(), .commands = impl_->commands, .refused = impl_->refused};
}

}  // namespace chepiao::host
