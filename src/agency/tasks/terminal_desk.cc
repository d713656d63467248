#include "agency/tasks/terminal_desk.h"

#include <algorithm>
#include <utility>
#include <variant>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "agency/tasks/fare_records.h"
#include "agency/tasks/papers.h"
#include "agency/tasks/poll_board.h"
#include "agency/tasks/reading_room.h"
#include "agency/tasks/screenshot_requests.h"
#include "agency/tasks/search_index.h"
#include "agency/tasks/task_papers.h"
#include "agency/tasks/ticket_payments.h"
#include "agency/tasks/where.h"
#include "agency/tasks/writer.h"
#include "platform/crypto/hash.h"
#include "platform/db/values.h"
#include "sales/command/refusals.h"

namespace chepiao::bureau {
namespace {

constexpr auto kTerminalsMax = 10'000;
// As terminals tell it: docs/agencies/terminals.md.
constexpr auto kTicketedAlready = std::string_view{R"({"code":"already_ticketed"})"};
constexpr auto kEveryTerminal =
    "SELECT id, office, team, types, slots, queue_max, weight, mode, is_online, since, "
    "done, failed, produced, ticketed, "
    "(SELECT count(*) FROM tasks INDEXED BY tasks_at_terminal "
    "WHERE terminal = t.id AND state = 1 AND ended_at IS NULL), "
    "(SELECT count(*) FROM tasks INDEXED BY tasks_at_terminal "
    "WHERE terminal = t.id AND state = 2 AND ended_at IS NULL), is_simple "
    "FROM terminals t";

terminal_row terminal_in(sql::statement const& row) {
  auto out = terminal_row{};
  auto office = std::optional<agency::office_no>{};
  auto types = std::uint64_t{0};
  auto& terms = out.terms;
  read_row(row, out.id, office, terms.group, types, terms.slots, terms.queue_max, terms.weight,
           terms.mode, out.is_online, out.since, out.done, out.failed, out.produced, out.ticketed,
           out.waiting, out.running, terms.is_simple);
  terms.office = office.value_or(agency::office_no{});
  terms.types = types;
  return out;
}

result<void> look_at(task_report const& said) {
  if (said.result.size() > kInlineMax) {
    return refuse(refusal_code::invalid_field, "result");
  }
  if (said.error.size() > kErrorTextMax) {
    return refuse(refusal_code::invalid_field, "error_message");
  }
  return {};
}

bool tells_of_tickets(agency::dispatcher const& state, agency::report_task const& said) {
  auto const task =
      said.says == agency::report_task::outcome::done ? state.find(said.task) : std::nullopt;
  return task && agency::holds_fare(task->what.wish.type);
}

bool is_task_of_type(agency::dispatcher const& state, agency::task_id id, agency::task_type type) {
  auto const task = state.find(id);
  return task && task->what.wish.type == type;
}

// The result names what was credited, which may be less than the terminal reported.
void credit_refund(writer& w, task_report& said) {
  constexpr auto kPerUnit = 10'000;
  auto const credited =
      count(said.refund_at_host + credit_reported_refund(w, said.what.task, said.refund));
  if (credited == 0 && said.refund == agency::fine_units{} &&
      !is_task_of_type(w.state(), said.what.task, agency::task_type::cancel_passenger)) {
    return;  // most cancelled bookings had no tickets, and most changes refund nothing
  }
  auto failed = boost::system::error_code{};
  auto result = boost::json::parse(said.result.empty() ? "{}" : said.result, failed);
  if (!failed && result.is_object()) {
    result.as_object()["credited"] =
        fmt::format("{}.{:04}", credited / kPerUnit, credited % kPerUnit);
    said.result = boost::json::serialize(result);
  }
}

// Fills in what a simple terminal leaves out. Its result is stored under its lease, and only
// ticketing counts tickets, whatever the result of another task lists.
void complete_simple_report(agency::dispatcher const& state, agency::report_task& said) {
  auto const task = state.find(said.task);
  if (!task || task->simple_terminal != said.terminal) {
    return;
  }
  said.lease = said.lease.value_or(task->simple_lease);
  said.tickets =
      tells_of_tickets(state, said) && task->what.wish.type == agency::task_type::issue_ticket
          ? std::max(said.tickets, std::uint8_t{1})
          : std::uint8_t{0};
}

// On the writer's thread. A task that failed though its terminal found tickets has found those of
// another one.
result<agency::report_standing> hear(writer& w, task_report& said) {
  complete_simple_report(w.state(), said.what);
  auto const has_tickets = tells_of_tickets(w.state(), said.what);
  auto const is_change =
      is_task_of_type(w.state(), said.what.task, agency::task_type::change_ticket);
  auto const has_refund =
      said.what.says == agency::report_task::outcome::done &&
      (is_change ||
       is_task_of_type(w.state(), said.what.task, agency::task_type::cancel_passenger) ||
       is_task_of_type(w.state(), said.what.task, agency::task_type::cancel_pnr));
  if (said.stops_at_fares &&
      (has_refund || is_change ||
       is_task_of_type(w.state(), said.what.task, agency::task_type::issue_ticket))) {
    return refuse(refusal_code::payment_pending);
  }
  if (has_tickets || has_refund) {
    w.need_books();
  }
  if (has_tickets) {
    said.what.paid_before =
        std::max(said.what.paid_before, tickets_paid_at(w.db(), said.what.task, w.now()));
  }
  auto const standing = std::get<agency::report_standing>(TRY(w.carry_out(said.what)));
  w.state().heard_from(said.what.terminal, {}, w.now());
  if (standing == agency::report_standing::late) {
    w.need_books();  // only they know whose lease it was
  }
  if (has_tickets && standing == agency::report_standing::counted &&
      w.state().find(said.what.task)->state == agency::task_state::failed) {
    said.result = kTicketedAlready;
    said.uploaded.reset();
  }
  if (has_tickets && standing != agency::report_standing::repeated &&
      w.state().find(said.what.task)->state == agency::task_state::manual) {
    said.keeps_fare = true;
  }
  if (has_refund && standing == agency::report_standing::counted) {
    credit_refund(w, said);
  }
  return standing;
}

// None, when the terminal never had it: what it says must not stand for what another one will say.
agency::lease_id own_lease(sql::connection& db, agency::report_task const& said) {
  auto query = db.prepare("SELECT 1 FROM attempts WHERE task = ? AND lease = ? AND terminal = ?");
  auto const is_own = said.lease && fill(query, said.task, *said.lease, said.terminal).step();
  return is_own ? *said.lease : agency::lease_id{};
}

// What came too late must not cover what counted. `index` is null for a result that names nobody.
void keep_report(sql::connection& db,
                 cipher const& seal,
                 search_index* index,
                 task_report const& said,
                 agency::report_standing standing) {
  auto all = papers{db, seal};
  auto const is_late = standing == agency::report_standing::late;
  auto const lease = is_late ? own_lease(db, said.what) : said.what.lease.value();
  auto const text = paper_name{said.what.task, paper_kind::result, lease};
  auto const error = paper_name{said.what.task, paper_kind::error, lease};
  auto const is_inline = !said.uploaded && !(is_late && all.has(text));
  if (is_inline) {
    all.put(text, said.result);
  }
  if (index != nullptr && lease != agency::lease_id{}) {
    index->add(said.what.task, is_inline ? said.result : all.read_if_whole(text).value_or(""));
  }
  if (!said.error.empty() && !(is_late && all.has(error))) {
    all.put(error, said.error);
  }
  if (said.keeps_fare && lease != agency::lease_id{}) {
    all.put({said.what.task, paper_kind::reported_fare},
            said.what.is_fare_missing ? std::string{kNoFareReported}
                                      : std::to_string(count(said.what.fare)));
  }
  keep_reported_log(all, said.what.task, lease, said.log);
  run_once(db, "DELETE FROM uploads WHERE task = ? AND lease = ?", said.what.task, lease);
}

}  // namespace

terminal_desk::terminal_desk(writer& w,
                             poll_board& board,
                             search_index& index,
                             reading_room& room,
                             cipher const& seal,
                             clock& time)
    : writer_{w}, board_{board}, index_{index}, room_{room}, seal_{seal}, time_{time} {}

void terminal_desk::take(poll asked, told<poll_answer> tell) {
  auto const now = time_.now();
  asked.wait = std::clamp(asked.wait, milliseconds{0}, kPollWaitMax);
  auto const until = now + asked.wait;
  board_.take_in({.asked = std::move(asked), .until = until, .tell = std::move(tell)}, now);
}

void terminal_desk::heartbeat(agency::terminal_id terminal,
                              std::optional<std::vector<agency::lease_id>> at_work,
                              told<terminal_signals> tell) {
  board_.heard(terminal, std::move(at_work), std::move(tell));
}

void terminal_desk::add_part(result_part part, told<std::uint64_t> tell) {
  if (part.bytes.empty() || part.bytes.size() > kInlineMax) {
    tell(refuse(refusal_code::invalid_field, "bytes"));
    return;
  }
  if (sha256{}.update(part.bytes).finish() != part.sum) {
    tell(refuse(refusal_code::invalid_field, "sha256"));
    return;
  }
  if (part.start + part.bytes.size() > kResultMax) {
    tell(refuse(refusal_code::invalid_field, "offset"));
    return;
  }
  using storing = writer::writing<std::uint64_t>;
  writer_.ask_to_write(std::move(tell),
                       [this, part = std::move(part)]() mutable -> result<storing> {
                         auto const task = writer_.state().find(part.task);
                         if (!task) {
                           return refuse(refusal_code::unknown_job);
                         }
                         if (task->lease != part.lease || task->terminal != part.terminal) {
                           return refuse(refusal_code::not_allowed);
                         }
                         return [this, part = std::move(part), at = writer_.now()] {
                           auto& db = writer_.db();
                           run_once(db, "INSERT OR REPLACE INTO uploads VALUES (?, ?, ?)",
                                    part.task, part.lease, at);
                           return papers{db, seal_}.append(
                               {part.task, paper_kind::result, part.lease}, part.start, part.bytes);
                         };
                       });
}

void terminal_desk::report(task_report said, told<agency::report_standing> tell) {
  if (auto const fine = look_at(said); !fine) {
    tell(std::unexpected{fine.error()});
    return;
  }
  if (said.uploaded) {
    auto const name = paper_name{said.what.task, paper_kind::result,
                                 said.what.lease.value_or(agency::lease_id{})};
    auto const is_whole = room_.with([&](auto& db) {
      auto const all = papers{db, seal_};
      return all.size_of(name) == said.uploaded->bytes && all.sum_of(name) == said.uploaded->sum;
    });
    if (!is_whole) {
      tell(refuse(refusal_code::invalid_field, "sha256"));
      return;
    }
  }
  auto decide = [this, said = std::move(said)]() mutable -> result<agency::report_standing> {
    auto const standing = TRY(hear(writer_, said));
    if (standing != agency::report_standing::repeated) {
      auto const is_query =
          is_task_of_type(writer_.state(), said.what.task, agency::task_type::query_av);
      writer_.write([this, said = std::move(said), standing, is_query] {
        keep_report(writer_.db(), seal_, is_query ? nullptr : &index_, said, standing);
      });
    }
    return standing;
  };
  writer_.ask(std::move(tell), std::move(decide), writer::books::may_lag);
}

void terminal_desk::put(agency::put_terminal what, told<void> tell) {
  writer_.ask(std::move(tell), [this, what]() -> result<void> {
    TRY(writer_.carry_out(what));
    return {};
  });
}

void terminal_desk::put_all(std::vector<agency::put_terminal> all, told<void> done) {
  writer_.ask(std::move(done), [this, all = std::move(all)]() -> result<void> {
    for (auto const& each : all) {
      TRY(writer_.carry_out(each));
    }
    return {};
  });
}

void terminal_desk::retire(agency::terminal_id id, told<void> tell) {
  writer_.ask(std::move(tell), [this, id]() -> result<void> {
    auto known = writer_.state().find(id);
    if (!known) {
      return {};
    }
    if (writer_.state().has_unfinished_tasks(id)) {
      return refuse(refusal_code::job_running);
    }
    known->terms.mode = agency::terminal_mode::disabled;
    known->terms.assigned = {};
    TRY(writer_.carry_out(agency::put_terminal{id, known->terms}));
    writer_.write([this, id] { erase_screenshot_request(writer_.db(), id); });
    return {};
  });
}

void terminal_desk::has_open_tasks(agency::office_no office, told<bool> tell) {
  writer_.ask(std::move(tell),
              [this, office]() -> result<bool> { return writer_.state().has_open_tasks(office); });
}

void terminal_desk::end_long_polls() {
  board_.stop();
}

void terminal_desk::ask_for_screenshot(agency::terminal_id id, told<void> tell) {
  writer_.ask(std::move(tell), [this, id]() -> result<void> {
    if (writer_.state().find(id)) {
      writer_.write([this, id] { store_screenshot_request(writer_.db(), id); });
      writer_.when_durable([this, id](auto failed) {
        if (!failed) {
          board_.ask_for_screenshot(id);
        }
      });
    }
    return {};
  });
}

void terminal_desk::set_configuration(agency::terminal_id id, std::uint32_t number) {
  board_.set_configuration(id, number);
}

std::optional<terminal_row> terminal_desk::find(agency::terminal_id id) const {
  return room_.with([&](auto& db) {
    auto const found = rows_of<terminal_row>(db, fmt::format("{} WHERE id = ?", kEveryTerminal), 1,
                                             terminal_in, id);
    return found.empty() ? std::nullopt : std::optional{found.front()};
  });
}

std::vector<terminal_row> terminal_desk::list() const {
  return room_.with([&](auto& db) {
    // Deleted terminals stay here as disabled ones. The oldest of those are left out first.
    auto const query =
        fmt::format("SELECT * FROM ({} ORDER BY mode = 2, id DESC LIMIT {}) ORDER BY id",
                    kEveryTerminal, kTerminalsMax);
    return rows_of<terminal_row>(db, query, kTerminalsMax, terminal_in);
  });
}

page<terminal_event_row> terminal_desk::history(agency::terminal_id id, page_place at) const {
  auto const read = [](sql::statement const& row) {
    auto out = terminal_event_row{};
    read_row(row, out.id, out.at, out.what, out.mode);
    return out;
  };
  auto only = where{};
  only.add("terminal = ?", id);
  return room_.with([&](auto& db) {
    return page_of<terminal_event_row>(db, "SELECT id, at, what, mode FROM terminal_events", only,
                                       "id", at, read, [](auto const& row) { return row.id; });
  });
}

page<terminal_pnr_row> terminal_desk::pnrs(agency::terminal_id id,
                                           pnr_use use,
                                           page_place at) const {
  auto const read = [](sql::statement const& row) {
    auto out = terminal_pnr_row{};
    auto pnr = std::optional<agency::locator>{};
    read_row(row, out.id, pnr, out.task, out.tickets, out.at);
    out.pnr = pnr.value_or(agency::locator{});
    return out;
  };
  auto only = where{};
  only.add("terminal = ?", id);
  only.add("use = ?", use);
  return room_.with([&](auto& db) {
    return page_of<terminal_pnr_row>(db, "SELECT id, pnr, task, tickets, at FROM terminal_pnrs",
                                     only, "id", at, read, [](auto const& row) { return row.id; });
  });
}

}  // namespace chepiao::bureau
