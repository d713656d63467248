#include "agency/tasks/callback_sender.h"

#include <algorithm>
#include <charconv>
#include <ranges>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "agency/tasks/disruption_store.h"
#include "agency/tasks/task_papers.h"
#include "platform/db/values.h"
#include "platform/runtime/backoff.h"
#include "platform/text/utf8.h"

namespace chepiao::bureau {
namespace {

constexpr auto kUnderWayMax = std::size_t{64};
constexpr auto kOfOneUserMax = std::size_t{4};  // a slow endpoint must not hold up the others
constexpr auto kSaidMax = std::size_t{500};
constexpr auto kPauses =
    backoff_schedule{seconds{5},      seconds{300},    seconds{1800},  seconds{7200},
                     seconds{18'000}, seconds{36'000}, seconds{36'000}};
constexpr auto kPauseMax = seconds{86'400};  // whatever the endpoint asks for
constexpr auto kWhenBusy = seconds{5};
constexpr auto kEndpointPatience = std::chrono::days{5};
constexpr auto kGone = 410;

std::string_view header_of(outbound::answer const& from, std::string_view name) {
  auto const found = std::ranges::find(from.headers, name,
                                       [](auto const& one) { return std::string_view{one.first}; });
  return found == from.headers.end() ? std::string_view{} : std::string_view{found->second};
}

// Of seconds; a date is not looked at.
seconds retry_after(outbound::answer const& from) {
  auto const text = header_of(from, "retry-after");
  auto out = 0U;
  std::from_chars(text.data(), text.data() + text.size(), out);
  return std::min(seconds{out}, kPauseMax);
}

std::string_view reason_of(outbound::no_answer why) {
  switch (why) {
    case outbound::no_answer::not_allowed:
      return "address not allowed";
    case outbound::no_answer::too_many:
      return "busy";
    case outbound::no_answer::unreachable:
      return "unreachable";
    case outbound::no_answer::timed_out:
      return "timed out";
    case outbound::no_answer::too_long:
      return "answer too long";
    case outbound::no_answer::stopping:
      return "stopping";
  }
  return "";
}

bool is_delivered(outbound::answer const& a) {
  return a.status >= 200 && a.status < 300;
}

}  // namespace

std::string endpoint_of(std::string_view url) {
  return std::string{url.substr(0, url.find_first_of("?#"))};
}

callback_sender::callback_sender(writer& w, parts given)
    : writer_{w}, given_{given}, inbox_{w.db()} {
  door_->sender = this;
}

callback_sender::~callback_sender() {
  auto const lock = std::lock_guard{door_->mutex};
  door_->sender = nullptr;
}

void callback_sender::note(account_id user, instant due) {
  auto const [at, is_new] = due_.emplace(user, due);
  at->second = std::min(at->second, due);
}

void callback_sender::find(account_id user) {
  due_.erase(user);
  auto const& busy = under_way_[user];
  if (busy.size() >= kOfOneUserMax) {  // looked for again when one is done
    return;
  }
  auto query = writer_.db().prepare(
      "SELECT task, next_at FROM callbacks INDEXED BY callbacks_due "
      "WHERE state = 0 AND user = ? ORDER BY next_at, task LIMIT ?");
  fill(query, user, busy.size() + 1);
  while (query.step()) {
    if (!busy.contains(value_at<agency::task_id>(query, 0))) {
      note(user, value_at<instant>(query, 1));
      return;
    }
  }
  if (busy.empty()) {
    under_way_.erase(user);
  }
}

void callback_sender::find_all() {
  auto query = writer_.db().prepare(
      "SELECT DISTINCT user FROM callbacks INDEXED BY callbacks_due WHERE state = 0");
  while (query.step()) {
    note(value_at<account_id>(query, 0), instant{});
  }
}

std::optional<instant> callback_sender::next_due() const {
  if (due_.empty() || under_way_count_ >= kUnderWayMax) {
    return std::nullopt;
  }
  return std::ranges::min(due_ | std::views::values);
}

void callback_sender::look(instant now) {
  auto users = std::vector<account_id>{};
  for (auto const& [user, due] : due_) {
    if (due <= now) {
      users.push_back(user);
    }
  }
  for (auto const user : users) {
    if (under_way_count_ >= kUnderWayMax) {
      return;
    }
    send_of(user, now);
  }
}

void callback_sender::send_of(account_id user, instant now) {
  auto letters = std::vector<letter>{};
  {
    auto const& busy = under_way_[user];
    auto query = writer_.db().prepare(
        "SELECT task, user, url, credential, round, attempts FROM callbacks "
        "INDEXED BY callbacks_due "
        "WHERE state = 0 AND user = ? AND next_at <= ? ORDER BY next_at, task LIMIT ?");
    fill(query, user, now, kOfOneUserMax + busy.size());
    while (query.step() && busy.size() + letters.size() < kOfOneUserMax) {
      auto one = letter{};
      read_row(query, one.task, one.user, one.url, one.credential, one.round, one.attempts);
      if (!busy.contains(one.task)) {
        letters.push_back(std::move(one));
      }
    }
  }
  for (auto& one : letters) {
    under_way_[user].insert(one.task);
    ++under_way_count_;
    send(std::move(one), now);
  }
  find(user);
}

callback_note callback_sender::note_of(letter const& what) {
  auto& db = writer_.db();
  auto out = callback_note{.id = fmt::format("cb-{}", std::to_underlying(what.task)),
                           .url = what.url,
                           .credential = what.credential};
  if (auto const disruption = disruption_of_callback(what.task)) {
    out.id = fmt::format("dis-{}", *disruption);
    out.disruption = find_disruption(db, *disruption);
    return out;
  }
  out.task = find_task(db, what.task).value_or(task_row{});
  auto const all = papers{db, given_.seal};
  if (auto const lease = lease_of_result(db, all, what.task)) {
    auto const name = paper_name{what.task, paper_kind::result, *lease};
    out.result = all.read_if_whole(name).value_or("");
    out.is_whole = all.size_of(name) == out.result.size();
    out.error = all.read_if_whole({what.task, paper_kind::error, *lease}).value_or("");
  }
  return out;
}

void callback_sender::send(letter what, instant now) {
  if (is_disabled(what)) {
    writer_.write([this, what] { finish(what, callback_state::stopped); });
    done_with(what);
    return;
  }
  auto call = given_.signer.sign(note_of(what), now);
  if (!call) {
    writer_.write([this, what, now, why = std::string{row_of(call.error().code).wire_code}] {
      note_attempt(what, 0, why, now);
      finish(what, callback_state::given_up);
    });
    done_with(what);
    return;
  }
  // The answer may come on any thread, and after the bureau's end.
  given_.caller.send(std::move(*call), [door = door_, what](outcome came) {
    auto const lock = std::lock_guard{door->mutex};
    if (door->sender != nullptr) {
      door->sender->on_outcome(what, std::move(came));
    }
  });
}

void callback_sender::on_outcome(letter what, outcome came) {
  writer_.insist([this, what = std::move(what), came = std::move(came)](auto no) mutable {
    if (no) {  // it is sent again after the next start
      return;
    }
    writer_.write(
        [this, what, came = std::move(came), now = writer_.now()] { write_down(what, came, now); });
    done_with(what);
  });
}

void callback_sender::done_with(letter const& what) {
  writer_.when_durable([this, what](auto) {
    under_way_[what.user].erase(what.task);
    --under_way_count_;
    find(what.user);
  });
}

void callback_sender::note_attempt(letter const& what,
                                   int status,
                                   std::string_view said,
                                   instant now) {
  run_once(writer_.db(), "INSERT OR REPLACE INTO callback_attempts VALUES (?, ?, ?, ?, ?)",
           what.task, what.attempts + 1, now, status, said);
  run_once(writer_.db(),
           "UPDATE callbacks SET attempts = attempts + 1, round = round + 1 WHERE task = ?",
           what.task);
}

void callback_sender::write_down(letter const& what, outcome const& came, instant now) {
  if (!came && (came.error() == outbound::no_answer::too_many ||
                came.error() == outbound::no_answer::stopping)) {
    postpone(what, now + kWhenBusy);  // nothing was sent
    return;
  }
  auto const status = came ? came->status : 0;
  auto const said = came ? utf8_prefix(came->body, kSaidMax) : reason_of(came.error());
  note_attempt(what, status, said, now);
  if (came && is_delivered(*came)) {
    run_once(writer_.db(), "DELETE FROM endpoints WHERE user = ? AND url = ?", what.user,
             endpoint_of(what.url));
    finish(what, callback_state::delivered);
    return;
  }
  auto const is_refused = came && header_of(*came, "webhook-delivery") == "abort-message";
  if (what.round >= kPauses.size() || is_refused) {
    finish(what, callback_state::given_up);
  } else {
    auto const asked = came ? retry_after(*came) : seconds{0};
    postpone(what, now + std::max(kPauses.delay(what.round), milliseconds{asked}));
  }
  judge_endpoint(what, status == kGone, now);
}

void callback_sender::postpone(letter const& what, instant until) {
  run_once(writer_.db(), "UPDATE callbacks SET next_at = ? WHERE task = ?", until, what.task);
}

void callback_sender::finish(letter const& what, callback_state state) {
  run_once(writer_.db(), "UPDATE callbacks SET state = ? WHERE task = ?", state, what.task);
}

bool callback_sender::is_disabled(letter const& what) {
  auto query = writer_.db().prepare(
      "SELECT 1 FROM endpoints WHERE user = ? AND url = ? AND disabled_at IS NOT NULL");
  return fill(query, what.user, endpoint_of(what.url)).step();
}

// Nothing of the user's was being tried before it: an older failure says nothing of the time since.
bool callback_sender::is_first_of_all(letter const& what) {
  auto query = writer_.db().prepare(
      "SELECT 1 FROM callbacks INDEXED BY callbacks_due "
      "WHERE state = 0 AND user = ? AND task <> ? ORDER BY next_at LIMIT 1");
  return what.round == 0 && !fill(query, what.user, what.task).step();
}

void callback_sender::judge_endpoint(letter const& what, bool is_gone, instant now) {
  auto const endpoint = endpoint_of(what.url);
  auto& db = writer_.db();
  if (is_first_of_all(what)) {
    run_once(db, "DELETE FROM endpoints WHERE user = ? AND url = ? AND disabled_at IS NULL",
             what.user, endpoint);
  }
  run_once(db, "INSERT OR IGNORE INTO endpoints (user, url, failing_since) VALUES (?, ?, ?)",
           what.user, endpoint, now);
  auto query = db.prepare(
      "SELECT failing_since FROM endpoints WHERE user = ? AND url = ? AND disabled_at IS NULL");
  if (!fill(query, what.user, endpoint).step()) {
    return;
  }
  auto const since = value_at<instant>(query, 0);
  query.reset();
  if (is_gone || now - since >= kEndpointPatience) {
    disable(what, endpoint, now);
  }
}

// What waits for it is stopped when its turn comes.
void callback_sender::disable(letter const& what, std::string const& endpoint, instant now) {
  run_once(writer_.db(), "UPDATE endpoints SET disabled_at = ? WHERE user = ? AND url = ?", now,
           what.user, endpoint);
  run_once(writer_.db(), "UPDATE callbacks SET next_at = ? WHERE task = ? AND state = 0", now,
           what.task);
  inbox_.add(what.user, {.kind = notice_kind::endpoint_disabled, .subject = endpoint, .at = now});
}

}  // namespace chepiao::bureau
