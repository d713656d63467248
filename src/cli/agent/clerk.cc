#include "cli/agent/clerk.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "cli/agent/condition.h"
#include "platform/text/json_members.h"

namespace chepiao::agent {
namespace {

namespace json = boost::json;
using standing = outcome::standing;

constexpr auto kAttemptsMax = 3;
// A command that was sent may still be on its way: that nothing is found so soon proves nothing.
constexpr auto kCalm = milliseconds{10'000};
constexpr auto kFindOutMax = milliseconds{120'000};
constexpr auto kLookAgain = milliseconds{2'000};

outcome failed(std::string code, std::string error) {
  return {.is = standing::failed,
          .result = json::object{{"code", std::move(code)}},
          .error = std::move(error)};
}

outcome done(handed_task const& task, play const& how, screen const& last) {
  auto out = outcome{.is = standing::done, .result = last.data, .pnr = field_of(last, "/pnr")};
  for (auto const& [name, field] : how.tell) {
    out.result.as_object()[name] = field_of(last, field);
  }
  if (out.pnr.empty()) {
    out.pnr = string_at(task.params, "pnr");
  }
  if (how.bills) {
    auto const* const tickets = last.data.if_contains("tickets");
    out.tickets = tickets != nullptr && tickets->is_array()
                      ? static_cast<int>(tickets->get_array().size())
                      : 0;
    out.fare = field_of(last, "/total");
  }
  return out;
}

// "lines/train": of the list `lines` those stay whose `train` is the task's, if it names one.
void leave_out_others(std::string_view only, command_words const& words, screen& on) {
  auto const bar = only.find('/');
  if (bar == std::string_view::npos) {
    return;
  }
  auto const field = only.substr(bar + 1);
  auto const wanted = words.param(field);
  auto* const list = on.data.if_contains(only.substr(0, bar));
  if (wanted.empty() || list == nullptr || !list->is_array()) {
    return;
  }
  auto kept = json::array{};
  for (auto const& each : list->get_array()) {
    if (each.is_object() && string_at(each.get_object(), field) == wanted) {
      kept.push_back(each);
    }
  }
  *list = std::move(kept);
}

void learn_from(screen const& on, step const& what, command_words& words) {
  for (auto const& [name, field] : what.learn) {
    if (auto value = field_of(on, field); !value.empty()) {
      words.learn(name, std::move(value));
    }
  }
}

condition const* first_that_holds(std::vector<condition> const& all,
                                  screen const& on,
                                  command_words const& words) {
  auto const found =
      std::ranges::find_if(all, [&](condition const& each) { return holds(each, on, words); });
  return found == all.end() ? nullptr : &*found;
}

// A cancellation that refunds takes other commands.
std::string play_name(handed_task const& task) {
  auto const* const refund = task.params.if_contains("refund");
  auto const refunds = refund != nullptr && refund->is_bool() && refund->get_bool();
  return task.type == "cancel_pnr" && refunds ? "refund_pnr" : task.type;
}

// In place of the screen of a step that typed nothing.
screen skipped() {
  return {.text = {}, .code = {}};
}

bool applies(step const& what, command_words const& words) {
  auto const is_given = [&](std::string const& test) { return words.is_given(test); };
  return (what.when.empty() || std::ranges::any_of(what.when, is_given)) &&
         std::ranges::none_of(what.unless, is_given);
}

// The caller of a task that costs too much learns the price.
outcome stopped_by(condition const& stop, screen const& on) {
  auto out = failed(stop.why, stop.why);
  if (!stop.above.empty()) {
    out.result.as_object()["price"] = field_of(on, stop.field);
  }
  return out;
}

// Adds what only the screen of the change itself shows.
outcome with_amounts(outcome seen, play const& how, screen const& changed) {
  auto const copy = [&](std::string_view name, std::string_view field) {
    if (auto const amount = field_of(changed, field); !amount.empty()) {
      seen.result.as_object()[name] = amount;
    }
  };
  copy("refund", "/refund");
  if (!how.surcharge.empty()) {
    seen.fare = field_of(changed, how.surcharge);
    copy("to_pay", how.surcharge);
    copy("fee", "/fee");
  }
  return seen;
}

}  // namespace

std::expected<screen, no_screen> clerk::type(typed const& what) {
  auto got = with_.host.type(what, [this] { with_.lease.look(); });
  if (got || got.error() != no_screen::unsent) {
    with_.lease.count_command();
  }
  if (got) {
    with_.lease.show(">" + what.text + "\n" + got->text);
  }
  return got;
}

// Whatever was left open is ignored, and the office signed in.
bool clerk::begin(command_words const& words) {
  auto const& all = with_.plays.begin;
  for (auto const& each : all) {
    auto const text = words.fill(each);
    auto const got = text ? type({*text}) : std::unexpected{no_screen::unsent};
    if (!got || (&each == &all.back() && got->code != "ok")) {
      return false;
    }
  }
  return true;
}

outcome clerk::refused(screen const& on) const {
  auto const known = with_.plays.codes.find(on.code);
  auto out = failed(known == with_.plays.codes.end() ? on.code : known->second,
                    on.text.substr(0, on.text.find('\n')));
  if (auto const zh = string_at(on.data, "zh"); !zh.empty()) {
    out.error = zh;
  }
  out.result.as_object()["host"] = on.data;
  return out;
}

clerk::shown clerk::type_filled(std::string_view pattern, command_words const& words) {
  auto const text = words.fill(pattern);
  if (!text) return std::unexpected{stopped{failed("invalid_field", text.error())}};
  auto got = type({*text});
  if (!got || with_.plays.again.contains(got->code)) return std::unexpected{stopped{}};
  if (got->code != "ok") return std::unexpected{stopped{refused(*got)}};
  return *std::move(got);
}

// For one of the step's list, or for each item of a list of theirs.
clerk::shown clerk::type_for_one(step const& what, json::value const& one, command_words& words) {
  if (!applies(what, words)) return skipped();
  auto const bar = what.each.find('/');
  if (bar == std::string::npos) return type_filled(what.type, words);
  auto last = shown{skipped()};
  for (auto const& item : array_at(one, what.each.substr(bar + 1))) {
    words.turn_to_item(item.is_string() ? std::string_view{item.get_string()} : "");
    last = type_filled(what.type, words);
    if (!last) break;
  }
  return last;
}

// The last screen, where there are several.
clerk::shown clerk::type_each(step const& what, command_words& words) {
  if (what.each.empty()) return type_for_one(what, {}, words);
  auto const list = what.each.substr(0, what.each.find('/'));
  auto last = shown{std::unexpected{stopped{failed("invalid_field", list)}}};
  auto number = std::size_t{0};
  for (auto const& one : words.list(list)) {
    words.turn_to(one, ++number);
    last = type_for_one(what, one, words);
    if (!last) break;
  }
  words.turn_back();
  return last;
}

clerk::shown clerk::take(step const& what, command_words& words) {
  auto last = type_each(what, words);
  if (!last) return last;
  if (auto const* const stop = first_that_holds(what.stop, *last, words)) {
    return std::unexpected{stopped{stopped_by(*stop, *last)}};
  }
  if (auto places = places_on(*last, words); !places.empty()) {
    words.learn("places", std::move(places));
  }
  if (auto places = all_places_on(*last); !places.empty()) {
    words.learn("everybody", std::move(places));
  }
  learn_from(*last, what, words);
  leave_out_others(what.only, words, *last);
  return last;
}

std::optional<outcome> clerk::attempt(handed_task const& task,
                                      play const& how,
                                      command_words& words) {
  if (!begin(words)) return std::nullopt;
  auto last = screen{};
  for (auto const& each : how.steps) {
    if (with_.lease.is_unwanted()) return failed("cancelled", "the task was cancelled");
    auto got = take(each, words);
    if (!got) return std::move(got).error();
    if (!got->code.empty()) last = *std::move(got);
  }
  return how.change ? change(task, how, words) : done(task, how, last);
}

std::optional<outcome> clerk::change(handed_task const& task,
                                     play const& how,
                                     command_words const& words) {
  auto const text = words.fill(*how.change);
  if (!text) return failed("invalid_field", text.error());
  with_.record.put(task);
  switch (with_.lease.ask_leave()) {
    case lease_keeper::leave::given:
      break;
    case lease_keeper::leave::unwanted:
      return failed("cancelled", "the task was cancelled");
    case lease_keeper::leave::over:
      return outcome{.is = standing::try_later, .error = "the lease has expired"};
  }
  auto const got = type({.text = *text, .key = task.id + "-" + task.type});
  if (!got && got.error() == no_screen::unsent) return std::nullopt;
  auto const office = words.fill("{own_office}").value();
  if (!got || with_.plays.again.contains(got->code)) return settle(task, office);
  if (got->code != "ok") return refused(*got);
  // What a change brought is told in the same way whether or not its answer arrived.
  auto fresh = command_words{task, office};
  auto seen = begin(fresh) ? look(task, how, fresh) : outcome{.is = standing::unknown};
  return with_amounts(seen.is == standing::done ? std::move(seen) : done(task, how, *got), how,
                      *got);
}

outcome clerk::perform(handed_task const& task, std::string const& office) {
  auto const how = with_.plays.plays.find(play_name(task));
  if (how == with_.plays.plays.end()) {
    return failed("not_offered", task.type);
  }
  constexpr auto kPauses = std::array<milliseconds, kAttemptsMax>{
      milliseconds{1'000}, milliseconds{3'000}, milliseconds{0}};
  for (auto const pause : kPauses) {
    auto words = command_words{task, office};
    if (auto came = attempt(task, how->second, words)) {
      return *std::move(came);
    }
    with_.lease.pause(pause);
  }
  return {.is = standing::try_later, .error = "the host does not answer"};
}

outcome clerk::look(handed_task const& task, play const& how, command_words& words) {
  for (auto const& each : how.look) {
    auto const text = words.fill(each.type);
    auto const got = text ? type({*text}) : std::unexpected{no_screen::unsent};
    if (!got || with_.plays.again.contains(got->code)) break;
    if (first_that_holds(each.done, *got, words) != nullptr) return done(task, how, *got);
    if (first_that_holds(each.not_done, *got, words) != nullptr) {
      return {.is = standing::not_done};
    }
    learn_from(*got, each, words);
  }
  return {.is = standing::unknown};
}

outcome clerk::find_out(handed_task const& task,
                        play const& how,
                        std::string const& office,
                        milliseconds calm) {
  auto const began = with_.time.elapsed();
  for (auto past = milliseconds{0}; past < kFindOutMax; past = with_.time.elapsed() - began) {
    auto words = command_words{task, office};
    auto seen = begin(words) ? look(task, how, words) : outcome{.is = standing::unknown};
    if (seen.is == standing::done || (seen.is == standing::not_done && past >= calm)) {
      return seen;
    }
    if (with_.lease.is_to_end()) return {.is = standing::left};
    with_.lease.pause(kLookAgain);
  }
  return {.is = standing::unknown, .error = "the host does not show whether it was done"};
}

outcome clerk::verify(handed_task const& task, std::string const& office) {
  auto const how = with_.plays.plays.find(play_name(task));
  return how == with_.plays.plays.end() || !how->second.change
             ? outcome{.is = standing::unknown, .error = "the outcome cannot be determined"}
             : find_out(task, how->second, office, with_.host.slowest());
}

outcome clerk::settle(handed_task const& task, std::string const& office) {
  auto const how = with_.plays.plays.find(play_name(task));
  if (how == with_.plays.plays.end() || !how->second.change) {
    return {.is = standing::unknown};
  }
  auto out = find_out(task, how->second, office, std::max(kCalm, with_.host.slowest()));
  if (out.is == standing::not_done) {
    out.is = standing::try_later;
  }
  return out;
}

}  // namespace chepiao::agent
