#include <algorithm>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "agency/directory/task_names.h"
#include "agency/service/exact_json.h"
#include "agency/service/numbers.h"
#include "agency/service/settings_in_force.h"
#include "agency/service/terminal_parameters.h"
#include "contract/agency_signed.h"
#include "sales/command/refusals.h"
#include "server/agency/endpoints.h"
#include "server/agency/fields.h"
#include "server/agency/terminal_body.h"
#include "server/agency/terminal_call.h"
#include "server/common/json_body.h"

// The terminals' protocol; see docs/agencies/terminals.md. Only enrolment is not signed.

namespace chepiao::api::cloud {
namespace {

namespace json = boost::json;

constexpr auto kCodeMax = std::size_t{256};

json::object json_of(bureau::terminal_signals const& s) {
  auto cancel = json::array{};
  for (auto const id : s.cancel) {
    cancel.push_back(json::value(cloud::text_of(id)));
  }
  auto leases = json::object{};
  for (auto const& each : s.leases) {
    leases[cloud::text_of(each.lease)] = each.lasts.count();
  }
  return {{"leases", leases},
          {"cancel", cancel},
          {"quiet", s.is_quiet},
          {"screenshot", s.wants_screenshot},
          {"configuration", s.configuration}};
}

milliseconds left_of(agency::lease_id lease, bureau::terminal_signals const& s) {
  auto const known = std::ranges::find(s.leases, lease, &bureau::lease_left::lease);
  return known == s.leases.end() ? milliseconds{0} : known->lasts;
}

json::object json_of(bureau::handed_task const& task, milliseconds left) {
  return {{"taskId", cloud::text_of(task.lease.task)},
          {"type", offices::name_of(task.type)},
          {"requestId", task.request_id},
          {"pnr", task.pnr ? json::value(task.pnr->text()) : json::value{}},
          {"leaseId", cloud::text_of(task.lease.lease)},
          {"leaseSeconds", std::chrono::floor<seconds>(left).count()},
          {"mode", task.lease.mode == agency::task_mode::verify ? "verify" : "execute"}};
}

wire_answer answer_of(bureau::poll_answer const& got, bool wants_list) {
  // As text, so that the numbers in a task's `extra` arrive as they were written.
  auto tasks = std::vector<contract::rendered_json>{};
  tasks.reserve(got.tasks.size());
  for (auto const& each : got.tasks) {
    tasks.push_back(
        {with_member(json::serialize(json_of(each, left_of(each.lease.lease, got.signals))),
                     "params", terminal_parameters(each.parameters, each.type, each.fare_most))});
  }
  auto out = wire_answer{};
  if (wants_list) {
    out.data_text = contract::to_json(contract::dictionary<decltype(tasks)>{{"tasks", tasks}});
  } else if (!tasks.empty()) {
    out.data_text = tasks.front().json;
  }
  out.beside = {{"nextPollMs", got.next_poll.count()}, {"signals", json_of(got.signals)}};
  return out;
}

std::string_view word_for(agency::report_standing standing) {
  switch (standing) {
    case agency::report_standing::counted:
      return "counted";
    case agency::report_standing::repeated:
      return "repeated";
    case agency::report_standing::late:
      break;
  }
  return "late";
}

void answer_report(terminal_call& call,
                   result<agency::report_standing> const& standing,
                   result<void> const& screen) {
  if (!standing) {
    return call.refuse(standing.error());
  }
  auto data = json::object{{"standing", word_for(*standing)}};
  if (!screen) {
    data["screenError"] = wire_no_of(screen.error()).msg;
  }
  call.answer({.data = std::move(data)});
}

void answer_heartbeat(terminal_call& call,
                      bureau::terminal_signals const& signals,
                      result<void> const& screen) {
  auto out = wire_answer{.beside = {{"signals", json_of(signals)}}};
  if (!screen) {
    out.data = json::object{{"screenError", wire_no_of(screen.error()).msg}};
  }
  call.answer(std::move(out));
}

json::object terms_text(agency_cloud const& all, agency::terminal_id id) {
  auto const records = all.back.now();
  auto const& details = records->terminals->find_or_deleted(id)->details;
  auto const types = agencies::task_type_names(details.terms.types);
  return {{"terminalId", cloud::text_of(id)},
          {"officeNo", details.terms.office.text()},
          {"pid", details.pid},
          {"name", details.name},
          {"kind", details.kind},
          {"slots", details.terms.slots},
          {"types", json::array(types.begin(), types.end())},
          {"mode", offices::name_of(details.terms.mode)},
          {"simple", details.terms.is_simple},
          {"leaseSeconds",
           records->settings->value(details.terms.is_simple ? offices::setting::simple_timeout
                                                            : offices::setting::lease)}};
}

result<json::object> enrolled(agency_cloud& all, http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"code"}));
  auto const code = TRY(fields.text("code", kCodeMax));
  auto const made = TRY(all.back.terminals.enrol(code));
  all.with.book.write({.at = all.with.time.now(),
                       .peer = request.peer,
                       .what = "POST /api/v1/agent/enrol",
                       .asked = {},
                       .status = 200,
                       .outcome = made.what.text()});
  auto const records = all.back.now();
  auto const& details = records->terminals->find_or_deleted(made.id)->details;
  return json::object{{"terminalId", cloud::text_of(made.id)},
                      {"secret", made.secret},
                      {"officeNo", details.terms.office.text()},
                      {"pid", details.pid}};
}

void enrol_terminal(agency_cloud& all, http::request const& request, reply_to reply) {
  auto const to = std::shared_ptr{std::move(reply)};
  auto const respond = [&all, to](result<json::object> const& made) {
    auto out = wire_answer{};
    if (made) {
      out.data = *made;
    } else {
      auto const no = wire_no_of(made.error());
      out.code = no.code;
      out.msg = no.msg;
    }
    to->respond(written(out, all.with.time.now()));
  };
  auto const taken =
      all.desk.run(urgency::browse, [&all, request, respond] { respond(enrolled(all, request)); });
  if (!taken) {
    respond(refuse(refusal_code::overloaded));
  }
}

result<void> register_terminal(agency_cloud& all,
                               http::request const& request,
                               terminal_call::pointer const& call) {
  terminal_call::later(call, [&all, call, request] {
    auto const noted = note_program(all, call->id(), request);
    noted ? call->answer({.data = terms_text(all, call->id())}) : call->refuse(noted.error());
  });
  return {};
}

result<void> give_task(agency_cloud& all,
                       http::request const& request,
                       terminal_call::pointer const& call) {
  auto asked = TRY(read_question(all, call->id(), request));
  asked.poll.every = poll_interval(*all.back.now(), call->id());
  all.tasks.terminals().take(std::move(asked.poll), [call, wants_list = asked.wants_list](
                                                        result<bureau::poll_answer> const& got) {
    got ? call->answer(answer_of(*got, wants_list)) : call->refuse(got.error());
  });
  return {};
}

result<void> take_report(agency_cloud& all,
                         http::request const& request,
                         terminal_call::pointer const& call) {
  auto body = TRY(read_report(all, call->id(), request));
  body.report.stops_at_fares = true;
  terminal_call::later(call, [&all, call, body = std::move(body)] {
    auto const screen = store_screen(all, call->id(), body.screen);
    all.tasks.terminals().report(body.report, [&all, call, said = body.report,
                                               screen](result<agency::report_standing> const& r) {
      if (r || r.error().code != refusal_code::payment_pending) {
        return answer_report(*call, r, screen);
      }
      terminal_call::later(call, [&all, call, said, screen] {
        all.fares.report(
            said, [call, screen](auto const& checked) { answer_report(*call, checked, screen); });
      });
    });
  });
  return {};
}

result<void> take_part(agency_cloud& all,
                       http::request const& request,
                       terminal_call::pointer const& call) {
  auto part = TRY(read_part(request, call->id()));
  all.tasks.terminals().add_part(std::move(part), [call](result<std::uint64_t> const& bytes) {
    bytes ? call->answer({.data = json::object{{"bytes", *bytes}}}) : call->refuse(bytes.error());
  });
  return {};
}

result<void> take_heartbeat(agency_cloud& all,
                            http::request const& request,
                            terminal_call::pointer const& call) {
  auto body = TRY(note_heartbeat(all, call->id(), request));
  // The leases are extended first: they must not wait for the disk.
  all.tasks.terminals().heartbeat(
      call->id(), std::move(body.leases),
      [&all, call, screen = std::move(body.screen)](result<bureau::terminal_signals> const& got) {
        if (!got) {
          call->refuse(got.error());
        } else if (screen && *screen == nullptr) {
          answer_heartbeat(*call, *got, {});
        } else {
          terminal_call::later(call, [&all, call, screen, signals = *got] {
            answer_heartbeat(*call, signals, store_screen(all, call->id(), screen));
          });
        }
      });
  return {};
}

}  // namespace
}  // namespace chepiao::api::cloud

void chepiao::api::agencies::add_terminal_protocol_endpoints(endpoint_table& table) {
  using namespace cloud;
  auto const all = std::ref(*table.environment->leader->agencies);
  table.add_raw<op::enrolTerminal>(std::bind_front(enrol_terminal, all));
  add_terminal_call<op::registerTerminal>(table, register_terminal);
  add_terminal_call<op::giveTask>(table, give_task);
  add_terminal_call<op::reportResult>(table, take_report);
  add_terminal_call<op::takeResultPart>(table, take_part);
  add_terminal_call<op::takeHeartbeat>(table, take_heartbeat);
}
