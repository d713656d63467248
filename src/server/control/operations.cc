#include "server/control/operations.h"

#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "identity/accounts/access_control.h"
#include "identity/accounts/key_keeper.h"
#include "platform/base/await_result.h"
#include "server/common/json_body.h"
#include "server/console/departures/day_commands.h"
#include "server/contract/reader.h"

namespace chepiao::app {
namespace {

std::vector<std::string_view> words_of(std::string_view line) {
  auto out = std::vector<std::string_view>{};
  while (!line.empty()) {
    auto const end = std::min(line.find(' '), line.size());
    if (end > 0) {
      out.push_back(line.substr(0, end));
    }
    line.remove_prefix(std::min(end + 1, line.size()));
  }
  return out;
}

std::string failed(refusal_id code, std::string_view about) {
  auto const& row = row_of(code);
  return fmt::format("failed: {}: {}{}{}", row.wire_code, row.text_en, about.empty() ? "" : ": ",
                     about);
}

std::string submitted(pipeline& sales, command_body asked) {
  auto const answer = await_result<void>(
      [&](auto done) { sales.submit_operation(std::move(asked), std::move(done)); });
  return answer ? "ok" : failed(answer.error().code, answer.error().field);
}

// Nothing when one of the words is no departure; it is then in `wrong`.
std::optional<std::vector<departure_id>> departures_of(std::span<std::string_view const> words,
                                                       std::string_view& wrong) {
  auto out = std::vector<departure_id>{};
  for (auto const word : words) {
    auto const id = parse_departure_id(word);
    if (!id) {
      wrong = word;
      return std::nullopt;
    }
    out.push_back(*id);
  }
  return out;
}

// The first call there, at or after `from`.
std::optional<stop_index> stop_at(timetable const& schedule,
                                  service const& train,
                                  std::string_view code,
                                  std::size_t from) {
  auto const station = schedule.station_by_code(code);
  for (auto i = from; station && i < train.calls.size(); ++i) {
    if (train.calls[i].at == *station) {
      return stop_index{static_cast<std::uint16_t>(i)};
    }
  }
  return std::nullopt;
}

using words = std::span<std::string_view const>;

// Takes the last word off if it begins so, and returns its rest.
std::optional<std::string_view> take_option(words& asked, std::string_view prefix) {
  if (asked.empty() || !asked.back().starts_with(prefix)) return std::nullopt;
  auto const value = asked.back().substr(prefix.size());
  asked = asked.first(asked.size() - 1);
  return value;
}

std::string cancel(operations const& with, words asked) {
  auto const keeps_tickets = take_option(asked, "keep-tickets").has_value();
  auto const at = take_option(asked, "at=");
  auto wrong = std::string_view{};
  auto const departures = departures_of(asked, wrong);
  if (!departures || departures->empty()) {
    return failed(refusal_code::unknown_departure, wrong);
  }
  auto command = cancel_departure{.departure = departures->front(),
                                  .replacements = {departures->begin() + 1, departures->end()},
                                  .keeps_tickets = keeps_tickets};
  if (auto const* const train = with.schedule.find(command.departure.service); at && train) {
    auto const stop = stop_at(with.schedule, *train, *at, 0);
    if (!stop) return failed(refusal_code::not_served, *at);
    command.at = stop_ref{train->calls[std::to_underlying(*stop)].at, *stop};
  }
  return submitted(with.sales, std::move(command));
}

std::string shorten(operations const& with, words asked) {
  auto const keeps_tickets = take_option(asked, "keep-tickets").has_value();
  if (asked.size() < 3) {
    return failed(refusal_code::invalid_field, "departure, from, to");
  }
  auto const id = parse_departure_id(asked[0]);
  auto const* const train = id ? with.schedule.find(id->service) : nullptr;
  if (train == nullptr) {
    return failed(refusal_code::unknown_departure, asked[0]);
  }
  auto const from = stop_at(with.schedule, *train, asked[1], 0);
  auto const to = from ? stop_at(with.schedule, *train, asked[2], std::to_underlying(*from) + 1U)
                       : std::nullopt;
  if (!to) {
    return failed(refusal_code::not_served, from ? asked[2] : asked[1]);
  }
  auto wrong = std::string_view{};
  auto const others = departures_of(asked.subspan(3), wrong);
  if (!others) {
    return failed(refusal_code::unknown_departure, wrong);
  }
  auto const stations = station_pair{train->calls[std::to_underlying(*from)].at,
                                     train->calls[std::to_underlying(*to)].at};
  return submitted(with.sales, shorten_departure{.departure = *id,
                                                 .from = *from,
                                                 .to = *to,
                                                 .replacements = *others,
                                                 .stations = stations,
                                                 .keeps_tickets = keeps_tickets});
}

std::string restock(operations const& with, words asked) {
  auto const keeps_tickets = take_option(asked, "keep-tickets").has_value();
  if (asked.size() < 2) {
    return failed(refusal_code::invalid_field, "departure, formation");
  }
  auto const id = parse_departure_id(asked[0]);
  auto wrong = asked[0];
  auto const others = departures_of(asked.subspan(2), wrong);
  if (!id || !others) {
    return failed(refusal_code::unknown_departure, wrong);
  }
  return submitted(with.sales, restock_departure{.departure = *id,
                                                 .formation = std::string{asked[1]},
                                                 .replacements = *others,
                                                 .keeps_tickets = keeps_tickets});
}

template <typename Body>
result<command_body> day_command(timetable const& schedule,
                                 api::console::departure_command<Body>* make,
                                 words asked) {
  if (asked.size() < 2) return refuse(refusal_code::invalid_field, "departure");
  auto const departure = TRY(api::departure_of(schedule, asked[0], std::string{asked[0]}));
  // The words are views into one line, so this is its rest with the blanks kept.
  auto const text = std::string_view{asked[1].begin(), asked.back().end()};
  auto error = boost::system::error_code{};
  auto const body = boost::json::parse(text, error);
  if (error || !body.is_object()) return refuse(refusal_code::malformed_json);
  auto input = Body();
  TRY(api::contract::reader::read(body, input));
  return make(schedule, departure, input);
}

template <auto Make>
std::string operate(operations const& with, words asked) {
  auto command = day_command(with.schedule, Make, asked);
  return command ? submitted(with.sales, *std::move(command))
                 : failed(command.error().code, command.error().field);
}

std::string changed(operations const& with, access_change asked) {
  auto const answer = await_result<std::uint64_t>([&](auto done) {
    with.people.access().change(std::move(asked), std::nullopt, std::move(done));
  });
  return answer ? "ok" : failed(answer.error().code, answer.error().field);
}

std::string appoint(operations const& with, words asked) {
  auto const where = asked.size() == 3 ? scope::parse(asked[2]) : std::nullopt;
  if (!where) {
    return failed(refusal_code::invalid_field, "username, role, scope");
  }
  return changed(
      with,
      give_role{.username = std::string{asked[0]}, .role = std::string{asked[1]}, .where = *where});
}

std::string dismiss_from_all(operations const& with, words asked) {
  return asked.size() == 1 ? changed(with, dismiss{std::string{asked[0]}})
                           : failed(refusal_code::invalid_field, "username");
}

std::string list_staff(operations const& with, words) {
  auto out = std::string{"ok"};
  auto const book = with.people.access().book();
  for (auto const& each : book->grants()) {
    out += fmt::format("\t{}: {} in {}{}", with.people.username_of(each.holder).value_or("?"),
                       each.role, each.where.text(),
                       each.until ? " until " + to_rfc3339_utc(*each.until) : "");
  }
  return out;
}

std::string_view text_of(job_view const& j) {
  if (j.is_running) return "running";
  if (j.history.is_paused) return "paused";
  return j.history.outcome == job_outcome::failed ? "failed" : "waiting";
}

// One line for all of them: a line is what an answer is.
std::string list_jobs(operations const& with, words) {
  auto out = std::string{"ok"};
  for (auto const& j : with.jobs.list()) {
    auto const minutes = j.at.count() / 60;
    out += fmt::format("\t{} (daily at {:02}:{:02}, {}): {}", j.name, minutes / 60, minutes % 60,
                       text_of(j), j.history.said.empty() ? "never ran" : j.history.said);
  }
  std::ranges::replace(out, '\n', ' ');
  return out;
}

std::string drive(operations const& with,
                  words asked,
                  result<job_view> (job_board::*order)(std::string_view)) {
  if (asked.size() != 1) {
    return failed(refusal_code::unknown_job, "");
  }
  auto const job = (with.jobs.*order)(asked[0]);
  with.wake_jobs();
  return job ? "ok" : failed(job.error().code, asked[0]);
}

std::string tell_keys(operations const& with, words) {
  auto const& keys = with.people.keys();
  return fmt::format("ok\t{} encrypted with the newest key{}",
                     keys.is_done() ? "all personal data is" : "personal data is being",
                     keys.was_rotated_since_start()
                         ? ", except in the outbox and the agency databases: restart the server "
                           "to re-encrypt those"
                         : "");
}

std::string rotate_keys(operations const& with, words asked) {
  with.people.keys().exchange();
  return tell_keys(with, asked);
}

std::string_view clock_advice(clock_status status) {
  switch (status) {
    case clock_status::ok:
      return "the server follows the system clock";
    case clock_status::unconfirmed:
      return "nothing is sold; correct the system clock, or run `chepiao clock confirm` if it is "
             "right";
    case clock_status::behind:
      return "orders are decided at the journal's later time; correct the system clock, or run "
             "`chepiao clock confirm` if it is right";
    case clock_status::doubtful:
      return "scheduled work waits for a day; correct the system clock, or run `chepiao clock "
             "confirm` if it is right";
    case clock_status::changed:
      return "correct the system clock, or run `chepiao clock confirm` if it is right";
  }
  std::unreachable();
}

std::string show_clock(operations const& with, words) {
  auto const status = with.time.status();
  return fmt::format("ok\t{}: {}\tsystem clock: {}\tserver's time: {}", name_of(status),
                     clock_advice(status), to_rfc3339_utc(with.time.system_time()),
                     to_rfc3339_utc(with.time.now()));
}

std::string confirm_clock(operations const& with, words asked) {
  with.time.confirm();
  return show_clock(with, asked);
}

struct order {
  std::string_view name;
  std::string (*obey)(operations const&, words);
};

constexpr auto kOrders = std::to_array<order>({
    {"cancel-departure", cancel},
    {"shorten-departure", shorten},
    {"restock-departure", restock},
    {"delay-departure", operate<api::console::delay_command>},
    {"platform-departure", operate<api::console::platform_command>},
    {"block-departure", operate<api::console::block_seats_command>},
    {"release-departure", operate<api::console::release_seats_command>},
    {"close-departure", operate<api::console::close_sales_command>},
    {"open-departure", operate<api::console::open_sales_command>},
    {"appoint-staff", appoint},
    {"dismiss-staff", dismiss_from_all},
    {"staff", list_staff},
    {"keys", tell_keys},
    {"rotate-keys", rotate_keys},
    {"clock", show_clock},
    {"confirm-clock", confirm_clock},
    {"jobs", list_jobs},
    {"run-job",
     [](operations const& with, words w) { return drive(with, w, &job_board::ask_for); }},
    {"pause-job",
     [](operations const& with, words w) { return drive(with, w, &job_board::pause); }},
    {"resume-job",
     [](operations const& with, words w) { return drive(with, w, &job_board::resume); }},
});

order const* order_in(std::string_view line) {
  auto const name = line.substr(0, line.find(' '));
  auto const at = std::ranges::find(kOrders, name, &order::name);
  return at == kOrders.end() ? nullptr : &*at;
}

}  // namespace

std::string_view operations::logged(std::string_view line) {
  auto const names_somebody =
      line.starts_with("appoint-staff ") || line.starts_with("dismiss-staff ");
  return names_somebody ? line.substr(0, line.find(' ')) : line;
}

bool operations::is_one(std::string_view line) {
  return order_in(line) != nullptr;
}

std::string operations::operator()(std::string_view line) const {
  auto const asked = words_of(line);
  return order_in(line)->obey(*this, std::span{asked}.subspan(1));
}

}  // namespace chepiao::app
