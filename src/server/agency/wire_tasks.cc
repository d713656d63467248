#include <algorithm>
#include <exception>
#include <functional>
#include <utility>

#include <boost/json.hpp>

#include <boost/json/parse.hpp>

#include "agency/directory/amount.h"
#include "agency/directory/task_names.h"
#include "agency/service/cloud.h"
#include "agency/service/ledger_currency.h"
#include "agency/service/numbers.h"
#include "agency/service/outcome.h"
#include "agency/service/publishing.h"
#include "agency/service/task_words.h"
#include "contract/agency_signed.h"
#include "platform/base/failure.h"
#include "platform/text/json_members.h"
#include "server/agency/endpoints.h"
#include "server/agency/task_json.h"
#include "server/agency/user_call.h"
#include "server/common/answers.h"
#include "server/endpoint/endpoint_table.h"

// The signed API of users' programs; see docs/agencies/api-and-signing.md.

namespace chepiao::api::cloud {
namespace {

namespace json = boost::json;
using call_ptr = std::shared_ptr<user_call>;

// Has it done on a thread that may block.
template <typename Work>
void later(agency_cloud& all, urgency u, call_ptr const& call, Work work) {
  auto const taken = all.desk.run(u, [call, work = std::move(work)] {
    refuse_on_failure(work, [&](refusal_id why) { call->refuse(why); });
  });
  if (!taken) {
    call->refuse(refusal_code::overloaded);
  }
}

boost::json::value standing_of(bureau::published_task const& task) {
  return boost::json::object{{"status", status_of(task.state)},
                             {"statusCode", code_of(task.state)},
                             {"price", offices::to_text(task.fee)}};
}

void tell_accepted(call_ptr const& call,
                   agency::accepted_task const& accepted,
                   boost::json::value standing) {
  auto out =
      wire_answer{.data = std::move(standing), .beside = {{"taskId", text_of(accepted.task)}}};
  if (accepted.is_repeated) {
    out.beside["replayed"] = true;
  }
  call->answer(std::move(out), text_of(accepted.task));
}

json::value terminal_text(agency::terminal_id id) {
  return id == agency::terminal_id{} ? json::value{} : json::value(text_of(id));
}

template <typename Named>
json::value named_text(std::optional<Named> const& what) {
  return what ? json::value(what->text()) : json::value{};
}

json::value time_text(agency_cloud const& all, std::optional<instant> at) {
  return at ? json::value(
                  to_rfc3339(*at, all.with.catalog.current()->schedule().operator_offset(*at)))
            : json::value{};
}

// Terminals wait for work up to kPollWaitMax with each question.
bool is_online(agency_cloud const& all, offices::terminal const& terminal) {
  auto const patience = seconds{all.back.now()->settings->value(offices::setting::silent_after)};
  auto const seen = all.back.watch.last_of(terminal.id);
  return seen && seen->seen_at + patience + bureau::kPollWaitMax > all.with.time.now();
}

// Of those that may do it for the user.
bool has_terminal(agency_cloud& all, bureau::task_row const& task) {
  auto const records = all.back.now();
  auto const can_begin = [&](offices::terminal const* each) {
    auto const& terms = each->details.terms;
    return terms.mode == agency::terminal_mode::active &&
           terms.types.test(std::to_underlying(task.type)) && is_online(all, *each);
  };
  auto const params = parse_object(all.tasks.tasks().parameters(task.id).value_or(""));
  auto const is_air = params && string_at(*params, "kind") == "air";
  auto const kind = is_air ? offices::office_kind::air : offices::office_kind::rail;
  return std::ranges::any_of(
      records->offices_of(task.user, all.with.time.now()), [&](agency::office_no office) {
        return records->offices->kind_of(office) == kind &&
               std::ranges::any_of(records->terminals->of(office), can_begin);
      });
}

json::object wire_text_of(agency_cloud& all, bureau::task_row const& task) {
  auto const said = agencies::report_of(all, task.id);
  auto const is_stuck = task.state == agency::task_state::pending && !has_terminal(all, task);
  auto const how = is_stuck ? nobody_online() : outcome_of(task, said.result, said.error);
  return {{"taskId", text_of(task.id)},
          {"type", offices::name_of(task.type)},
          {"status", status_of(task.state)},
          {"statusCode", code_of(task.state)},
          {"code", how.code},
          {"msg", how.msg},
          {"terminalId", terminal_text(task.terminal)},
          {"officeNo", named_text(task.office)},
          {"pnr", named_text(task.pnr)},
          {"result", said.result},
          {"resultBytes", said.bytes},
          {"price", offices::to_text(task.fee)},
          {"currency", agency::ledger_currency(all).text()},
          {"createdAt", time_text(all, task.created_at)},
          {"finishedAt", time_text(all, task.ended_at)}};
}

// A task for each of several terminals has no result of its own: its parts have them.
boost::json::object status_with_parts(agency_cloud& all, bureau::task_row const& task) {
  auto out = wire_text_of(all, task);
  if (task.parts == 0) {
    return out;
  }
  // Parts are numbered directly after their whole.
  auto& parts = out["parts"].emplace_array();
  for (auto i = std::uint64_t{1}; i <= task.parts; ++i) {
    parts.emplace_back(text_of(agency::task_id{std::to_underlying(task.id) + i}));
  }
  return out;
}

// One that came before is told with how it ended, if it has. It is accepted, whatever becomes of
// the look at it: "ask later" might be taken for "ask anew".
void look_and_tell(agency_cloud& all, call_ptr const& call, agency::accepted_task const& accepted) {
  auto const taken = all.desk.run(urgency::money, [&all, call, accepted] {
    auto standing = boost::json::value{};
    try {
      if (auto const task = all.tasks.tasks().find(accepted.task)) {
        standing = status_with_parts(all, *task);
      }
    } catch (std::exception const& e) {
      report_failure("reading a repeated task", e);
    }
    tell_accepted(call, accepted, std::move(standing));
  });
  if (!taken) {
    tell_accepted(call, accepted, nullptr);
  }
}

void accept(agency_cloud& all, agency::task_type type, call_ptr const& call) {
  auto const order = read_signed_order(type, call->given());
  if (!order) {
    return call->refuse(order.error());
  }
  publish(all, call->user(), *order,
          {.source = bureau::task_source::api,
           .request_id = call->request_id(),
           .callback_url = call->callback_url(),
           .credential = call->callback_credential()},
          [&all, call](result<bureau::published_task> const& accepted) {
            if (!accepted) {
              call->refuse(accepted.error());
            } else if (accepted->is_repeated) {
              look_and_tell(all, call, *accepted);
            } else {
              tell_accepted(call, *accepted, standing_of(*accepted));
            }
          });
}

void tell(agency_cloud& all, call_ptr const& call) {
  auto const id = id_in<agency::task_id>(signing::value_of(call->given(), "task_id"));
  auto const task = id ? all.tasks.tasks().find(*id) : std::nullopt;
  if (!task || task->user != call->user()) {
    return call->refuse(refusal_code::unknown_job);
  }
  auto const offset = signing::value_of(call->given(), "offset");
  auto const start = offset == "0" ? std::optional{std::uint64_t{0}} : number_in(offset);
  if (!offset.empty() && !start) {
    return call->refuse({refusal_code::invalid_field, "offset"});
  }
  call->answer(
      {.data = start ? json::parse(contract::to_json(agencies::result_part_json(all, *id, *start)))
                     : json::value(status_with_parts(all, *task))},
      text_of(*id));
}

void publish_signed(agency_cloud& all,
                    agency::task_type type,
                    http::request const& request,
                    std::unique_ptr<http::responder> reply) {
  auto const call = user_call::begin(all, request, signing::call_kind::task, std::move(reply));
  if (call) {
    later(all, urgency::hold, call, [&all, type, call] { accept(all, type, call); });
  }
}

void tell_status(agency_cloud& all,
                 http::request const& request,
                 std::unique_ptr<http::responder> reply) {
  auto const call = user_call::begin(all, request, signing::call_kind::once, std::move(reply));
  if (call) {
    user_call::store_nonce(call, [&all, call] {
      later(all, urgency::order_read, call, [&all, call] { tell(all, call); });
    });
  }
}

}  // namespace
}  // namespace chepiao::api::cloud

void chepiao::api::agencies::add_signed_task_endpoints(endpoint_table& table) {
  using namespace cloud;
  auto const all = std::ref(*table.environment->leader->agencies);
  auto const publishing = [all](agency::task_type type) {
    return std::bind_front(publish_signed, all, type);
  };
  table.add_raw<op::queryAv>(publishing(agency::task_type::query_av));
  table.add_raw<op::bookPnr>(publishing(agency::task_type::book_pnr));
  table.add_raw<op::extractPnr>(publishing(agency::task_type::extract_pnr));
  table.add_raw<op::cancelPassenger>(publishing(agency::task_type::cancel_passenger));
  table.add_raw<op::cancelPnr>(publishing(agency::task_type::cancel_pnr));
  table.add_raw<op::issueTicket>(publishing(agency::task_type::issue_ticket));
  table.add_raw<op::extractTicketNo>(publishing(agency::task_type::extract_ticket_no));
  table.add_raw<op::authorizePnr>(publishing(agency::task_type::authorize_pnr));
  table.add_raw<op::changeTicket>(publishing(agency::task_type::change_ticket));
  table.add_raw<op::getTaskStatus>(std::bind_front(tell_status, all));
  table.add_raw<op::askTaskStatus>(std::bind_front(tell_status, all));
}
