#include "test/agency/dispatch/story.h"

#include <algorithm>
#include <stdexcept>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "test/agency/dispatch/words.h"
#include "test/sales/engine/story_words.h"

namespace chepiao::test {
namespace {

using namespace agency;

constexpr auto kArrow = std::string_view{"→"};

account_id user_called(std::string const& name) {
  return account_id{number_for(name)};
}

std::string listed(std::vector<task_id> const& tasks) {
  auto out = std::vector<std::string>{};
  for (auto const id : tasks) {
    out.push_back(fmt::format("T{}", std::to_underlying(id)));
  }
  return fmt::format("{}", fmt::join(out, " "));
}

}  // namespace

struct agency_story::words {
  std::vector<std::string> list;
  std::size_t at = 0;

  explicit words(std::string_view line) : list{words_of(line)} {}
  bool done() const { return at == list.size(); }
  std::string const& next() {
    if (done()) {
      throw std::invalid_argument{"something is missing"};
    }
    return list[at++];
  }
  bool skip(std::string_view word) {
    auto const there = !done() && list[at] == word;
    at += there ? 1 : 0;
    return there;
  }
};

agency_story::agency_story(std::string_view text) {
  // Keeps empty lines, so that positions are line numbers.
  while (!text.empty()) {
    auto const end = std::min(text.find('\n'), text.size());
    lines_.push_back(trimmed(text.substr(0, end)));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
}

std::vector<std::string> agency_story::run() {
  auto wrong = std::vector<std::string>{};
  for (auto i = std::size_t{0}; i < lines_.size(); ++i) {
    auto const line = std::string_view{lines_[i]};
    if (line.empty() || line.front() == '#') {
      continue;
    }
    auto const arrow = line.find(kArrow);
    auto const expected =
        arrow == std::string_view::npos ? "" : trimmed(line.substr(arrow + kArrow.size()));
    auto in = words{line.substr(0, arrow)};
    try {
      auto const happened = step(in);
      if (!in.done()) {
        throw std::invalid_argument{"I do not understand " + in.next()};
      }
      if (happened != expected) {
        wrong.push_back(fmt::format("line {}: {}\n  got {}", i + 1, line, happened));
      }
    } catch (std::exception const& e) {
      wrong.push_back(fmt::format("line {}: {}: {}", i + 1, line, e.what()));
    }
    if (auto const flaw = desk_.machine.flaw()) {
      wrong.push_back(fmt::format("line {}: {}\n  left a flaw: {}", i + 1, line, *flaw));
    }
  }
  return wrong;
}

std::string agency_story::step(words& in) {
  auto const first = in.next();
  if (first == "terminal") return put_terminal(in);
  if (first == "staff") return by_staff(in);
  if (first == "after") return pass(in);
  if (first == "restart") return restart(in);
  if (first == "stops" && in.skip("at")) {
    return listed(desk_.machine.to_be_cancelled_at(terminal_called(in.next())));
  }
  if (is_task_name(first)) return told(task_called(first));
  if (!is_terminal_name(first)) return act(first, in);
  auto const terminal = terminal_called(first);
  if (in.skip("asks")) return asks(terminal, in);
  if (in.skip("says")) return says(terminal, in);
  return told(terminal);
}

std::string agency_story::put_terminal(words& in) {
  auto asked = agency::put_terminal{.terminal = terminal_called(in.next())};
  asked.terms.office = office_called(in.next());
  offices_.insert(asked.terms.office);
  while (!in.done()) {
    set_term(asked.terms, in.next());
  }
  auto const out = desk_.ask(asked);
  return out ? "" : told(out);
}

std::string agency_story::act(std::string const& who, words& in) {
  auto const user = user_called(who);
  if (in.skip("wants")) return wants(who, in);
  if (in.skip("pays")) {
    auto const amount = amount_of(in.next());
    auto const request = in.skip("request") ? number_for(in.next()) : ++requests_;
    return told(desk_.ask(change_funds{.user = user,
                                       .why = change_funds::reason::recharge,
                                       .amount = amount,
                                       .request = request_number(request)}));
  }
  if (in.skip("credit")) {
    return told(desk_.ask(set_credit{.user = user, .limit = amount_of(in.next())}));
  }
  if (in.skip("cancels")) {
    return told(desk_.ask(cancel_task{task_called(in.next())}));
  }
  return told_funds(who);
}

std::string agency_story::wants(std::string const& who, words& in) {
  auto wish = accept_task{.user = user_called(who), .type = type_called(in.next())};
  wish.request = request_number(++requests_);
  wish.target.offices = {offices_.begin(), offices_.end()};
  auto said = std::string{};
  while (!in.done()) {
    auto const word = in.next();
    if (word == "request") {
      wish.request = request_number(number_for(in.next()));
    } else if (word == "within") {
      wish.deadline = desk_.now + duration_of(in.next());
    } else {
      wish.for_each = wish.for_each || word == "each";
      auto const value = word == "each" && in.skip("of") ? in.next() : in.next();
      set_wish(wish, word, value);
      said += word + value;
    }
  }
  wish.fingerprint = request_number(number_for(said));
  auto const out = desk_.ask(wish);
  if (!out) {
    return told(out);
  }
  auto const accepted = std::get<accepted_task>(*out);
  auto const seen = desk_.machine.find(accepted.task).value();
  auto const name = fmt::format("T{}", std::to_underlying(accepted.task));
  if (accepted.is_repeated) return name + " again";
  if (seen.what.parts > 0) return fmt::format("{} of {} parts", name, seen.what.parts);
  return seen.state == task_state::pending
             ? name + " waits"
             : fmt::format("{} at P{}", name, std::to_underlying(seen.terminal));
}

std::string agency_story::asks(terminal_id terminal, words& in) {
  auto const most = in.skip("for") ? std::stoul(in.next()) : 1;
  desk_.machine.heard_from(terminal, desk_.now);
  auto const out = desk_.ask(take_tasks{terminal, static_cast<std::uint8_t>(most)});
  if (!out) {
    return told(out);
  }
  auto names = std::vector<std::string>{};
  for (auto const& each : std::get<taken_tasks>(*out).tasks) {
    leases_[{terminal, each.task}] = each.lease;
    names.push_back(fmt::format("{}T{}", each.mode == task_mode::verify ? "verify " : "",
                                std::to_underlying(each.task)));
  }
  return names.empty() ? "nothing" : fmt::format("{}", fmt::join(names, " "));
}

std::string agency_story::says(terminal_id terminal, words& in) {
  auto said = report_task{.terminal = terminal, .task = task_called(in.next())};
  said.says = outcome_called(in.next());
  if (in.skip("without")) {
    in.next();
  } else if (auto const found = leases_.find({terminal, said.task}); found != leases_.end()) {
    said.lease = found->second;
  }
  if (!in.done()) {
    said.fare = amount_of(in.next());
    said.tickets = 1;
  }
  desk_.machine.heard_from(terminal, desk_.now);
  return told(desk_.ask(said));
}

std::string agency_story::by_staff(words& in) {
  constexpr auto kStaff = account_id{7};
  auto const verb = in.next();
  auto const task = task_called(in.next());
  if (verb == "moves" && in.skip("to")) {
    return told(desk_.ask(move_task{task, terminal_called(in.next()), kStaff}));
  }
  if (verb == "ranks") {
    return told(
        desk_.ask(rank_task{task, static_cast<std::uint8_t>(std::stoul(in.next())), kStaff}));
  }
  if (verb != "settles") {
    throw std::invalid_argument{"staff cannot do that"};
  }
  auto asked = settle_task{.task = task, .says = verdict_called(in.next()), .staff = kStaff};
  if (!in.done()) {
    asked.fare = amount_of(in.next());
  }
  return told(desk_.ask(asked));
}

std::string agency_story::pass(words& in) {
  auto left = duration_of(in.next());
  if (!in.skip("while")) {
    desk_.pass(left);
    return "";
  }
  auto const living = split(in.next(), ',');
  in.skip("live");
  while (left > milliseconds{0}) {
    auto const part = std::min(left, milliseconds{3'000});
    desk_.pass(part);
    left -= part;
    for (auto const& name : living) {
      desk_.machine.heard_from(terminal_called(name), desk_.now);
    }
  }
  return "";
}

std::string agency_story::restart(words& in) {
  if (in.skip("after")) {
    desk_.now += duration_of(in.next());
  }
  desk_.machine = folded(desk_.history);
  desk_.machine.resume(desk_.now);
  return "";
}

std::string agency_story::told(task_id id) const {
  auto const seen = desk_.machine.find(id);
  if (!seen) {
    return "forgotten";
  }
  auto const state = std::string{state_text(seen->state)};
  auto const has_terminal = seen->state == task_state::assigned || seen->lease;
  return has_terminal ? fmt::format("{} at P{}", state, std::to_underlying(seen->terminal)) : state;
}

std::string agency_story::told(terminal_id id) const {
  auto const seen = desk_.machine.find(id).value();
  auto parts = std::vector<std::string>{};
  if (!seen.is_online) parts.emplace_back("offline");
  if (!seen.waiting.empty()) parts.push_back(listed(seen.waiting) + " wait");
  if (!seen.running.empty()) parts.push_back(listed(seen.running) + " run");
  return parts.empty() ? "idle" : fmt::format("{}", fmt::join(parts, ", "));
}

std::string agency_story::told_funds(std::string const& who) const {
  auto const own = desk_.machine.funds_of(user_called(who));
  return fmt::format("{} free, {} held", amount_text(own.cash), amount_text(own.held));
}

std::string agency_story::told(result<reply> const& answer) const {
  if (!answer) {
    return std::string{row_of(answer.error().code).wire_code};
  }
  if (auto const* const standing = std::get_if<report_standing>(&*answer)) {
    return std::string{standing_text(*standing)};
  }
  return "ok";
}

}  // namespace chepiao::test
