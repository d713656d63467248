#include "server/agency/terminal_calls.h"

#include <algorithm>
#include <utility>

#include <boost/json.hpp>

#include "agency/directory/amount.h"
#include "agency/directory/task_names.h"
#include "agency/service/numbers.h"
#include "agency/service/outcome.h"
#include "agency/service/settings_in_force.h"
#include "sales/command/refusals.h"
#include "server/agency/read_types.h"
#include "server/agency/terminal_body.h"
#include "server/agency/terminal_call.h"
#include "server/common/json_body.h"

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

// With how much is held for tickets: no more may be spent.
json::value parameters_of(bureau::handed_task const& task) {
  auto out = result_in(task.parameters);
  if (task.type == agency::task_type::issue_ticket && out.is_object()) {
    out.as_object()["maxFare"] = offices::to_text(task.fare_most);
  }
  return out;
}

milliseconds left_of(agency::lease_id lease, bureau::terminal_signals const& s) {
  auto const known = std::ranges::find(s.leases, lease, &bureau::lease_left::lease);
  return known == s.leases.end() ? milliseconds{0} : known->lasts;
}

json::object json_of(bureau::handed_task const& task, milliseconds left) {
  return {{"taskId", cloud::text_of(task.lease.task)},
          {"type", offices::name_of(task.type)},
          {"params", parameters_of(task)},
          {"requestId", task.request_id},
          {"pnr", task.pnr ? json::value(task.pnr->text()) : json::value{}},
          {"leaseId", cloud::text_of(task.lease.lease)},
          {"leaseSeconds", std::chrono::floor<seconds>(left).count()},
          {"mode", task.lease.mode == agency::task_mode::verify ? "verify" : "execute"}};
}

wire_answer answer_of(bureau::poll_answer const& got, bool wants_list) {
  auto tasks = json::array{};
  for (auto const& each : got.tasks) {
    tasks.push_back(json_of(each, left_of(each.lease.lease, got.signals)));
  }
  auto out = wire_answer{};
  if (wants_list) {
    out.data = json::object{{"tasks", tasks}};
  } else if (!tasks.empty()) {
    out.data = tasks.front();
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

void answer_report(terminal_call& call, result<agency::report_standing> const& standing) {
  standing ? call.answer({.data = json::object{{"standing", word_for(*standing)}}})
           : call.refuse(standing.error());
}

json::object terms_text(agency_cloud const& all, agency::terminal_id id) {
  auto const records = all.back.now();
  auto const& details = records->terminals->find(id)->details;
  return {{"terminalId", cloud::text_of(id)},
          {"officeNo", details.terms.office.text()},
          {"pid", details.pid},
          {"name", details.name},
          {"kind", details.kind},
          {"slots", details.terms.slots},
          {"types", names_of(details.terms.types)},
          {"mode", offices::name_of(details.terms.mode)},
          {"leaseSeconds", records->settings->value(offices::setting::lease)}};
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
  auto const& details = records->terminals->find(made.id)->details;
  return json::object{{"terminalId", cloud::text_of(made.id)},
                      {"secret", made.secret},
                      {"officeNo", details.terms.office.text()},
                      {"pid", details.pid}};
}

}  // namespace

void enrol_terminal::operator()(http::request const& request, reply_to reply) const {
  auto const to = std::shared_ptr{std::move(reply)};
  auto const respond = [&all = all, to](result<json::object> const& made) {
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
  auto const taken = all.desk.run(
      urgency::browse, [&all = all, request, respond] { respond(enrolled(all, request)); });
  if (!taken) {
    respond(refuse(refusal_code::overloaded));
  }
}

void register_terminal::operator()(http::request const& request, reply_to reply) const {
  if (auto const call = terminal_call::begin(all, request, std::move(reply))) {
    auto const noted = note_program(all, call->id(), request);
    noted ? call->answer({.data = terms_text(all, call->id())}) : call->refuse(noted.error());
  }
}

void give_task::operator()(http::request const& request, reply_to reply) const {
  auto const call = terminal_call::begin(all, request, std::move(reply));
  if (!call) {
    return;
  }
  auto asked = read_question(request, call->id());
  if (!asked) {
    return call->refuse(asked.error());
  }
  asked->poll.every = poll_interval(*all.back.now(), call->id());
  all.tasks.terminals().take(std::move(asked->poll), [call, wants_list = asked->wants_list](
                                                         result<bureau::poll_answer> const& got) {
    got ? call->answer(answer_of(*got, wants_list)) : call->refuse(got.error());
  });
}

void take_report::operator()(http::request const& request, reply_to reply) const {
  auto const call = terminal_call::begin(all, request, std::move(reply));
  if (!call) {
    return;
  }
  auto said = read_report(request, call->id());
  if (!said) {
    return call->refuse(said.error());
  }
  said->stops_at_fares = true;
  terminal_call::later(call, [&all = all, call, said = *std::move(said)] {
    all.tasks.terminals().report(
        said, [&all, call, said](result<agency::report_standing> const& r) {
          if (r || r.error().code != refusal_code::payment_pending) {
            return answer_report(*call, r);
          }
          terminal_call::later(call, [&all, call, said] {
            all.fares.report(said, [call](auto const& checked) { answer_report(*call, checked); });
          });
        });
  });
}

void take_part::operator()(http::request const& request, reply_to reply) const {
  auto const call = terminal_call::begin(all, request, std::move(reply));
  if (!call) {
    return;
  }
  auto part = read_part(request, call->id());
  if (!part) {
    return call->refuse(part.error());
  }
  all.tasks.terminals().add_part(*std::move(part), [call](result<std::uint64_t> const& bytes) {
    bytes ? call->answer({.data = json::object{{"bytes", *bytes}}}) : call->refuse(bytes.error());
  });
}

void take_heartbeat::operator()(http::request const& request, reply_to reply) const {
  auto const call = terminal_call::begin(all, request, std::move(reply));
  if (!call) {
    return;
  }
  auto leases = note_heartbeat(all, call->id(), request);
  if (!leases) {
    return call->refuse(leases.error());
  }
  all.tasks.terminals().heartbeat(
      call->id(), *std::move(leases), [call](result<bureau::terminal_signals> const& got) {
        got ? call->answer({.beside = {{"signals", json_of(*got)}}}) : call->refuse(got.error());
      });
}

}  // namespace chepiao::api::cloud
