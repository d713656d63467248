#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include <boost/json/parse.hpp>

#include "agency/directory/amount.h"
#include "agency/directory/task_names.h"
#include "agency/host/class_letters.h"
#include "agency/nlu/proposal.h"
#include "agency/service/callback_address.h"
#include "agency/service/cloud.h"
#include "agency/service/ledger_currency.h"
#include "agency/service/publishing.h"
#include "contract/agency_admin_tasks.h"
#include "contract/agency_tasks.h"
#include "platform/base/await_result.h"
#include "platform/text/ascii.h"
#include "platform/text/half_width.h"
#include "server/agency/access.h"
#include "server/agency/endpoints.h"
#include "server/agency/fields.h"
#include "server/agency/list_filters.h"
#include "server/agency/search_token.h"
#include "server/agency/sold_offers.h"
#include "server/agency/task_json.h"
#include "server/common/caller.h"

// Proposing, quoting, submitting and viewing tasks.

namespace chepiao::api::agencies {
namespace {

// The part of a task order that read_order() does not know.
struct task_callback_field {
  std::optional<contract::AgencyTaskOrderCallback> callback;

  void read_fields(contract::reader const& in) {
    in.optional("callback", callback, {contract::constraints{}});
  }
};

struct task_submission {
  cloud::task_order order{};
  std::string callback_url{};    // empty: no callback
  std::uint64_t credential = 0;  // of the API key that signs the callback
};

result<task_submission> read_task_submission(request_context const& c) {
  auto body = TRY(request_input(c, contract::reader::source::body));
  auto field = task_callback_field{};
  TRY(contract::reader::read(body, field));
  auto out = task_submission{};
  if (field.callback) {
    auto const key = visible_key(c, field.callback->key_id);
    if (!key || key->user != c.caller || !key->details.is_enabled) {
      return refuse(refusal_code::invalid_field, "callback.key_id");
    }
    out.credential = cloud::callback_credential{.config = key->number}.number();
    out.callback_url = pasted_text(field.callback->url);
    if (out.callback_url.empty()) out.callback_url = key->details.callback_url;
    if (out.callback_url.empty()) return refuse(refusal_code::invalid_field, "callback.url");
    TRY(agency::check_callback_address(c.agencies->with.callback_rules, out.callback_url,
                                       "callback.url"));
    body.get_object().erase("callback");
  }
  out.order = TRY(cloud::read_order(body.get_object(), c.request.body));
  return out;
}

result<contract::AgencyTask> submit_task(request_context const& c) {
  auto const key = TRY(idempotency_key(c.request));
  auto const given = TRY(read_task_submission(c));
  auto const accepted = TRY(await_result<bureau::published_task>([&](auto done) {
    cloud::publish(*c.agencies, c.caller, given.order,
                   {.source = bureau::task_source::page,
                    .request_id = std::string{key},
                    .callback_url = given.callback_url,
                    .credential = given.credential},
                   std::move(done));
  }));
  auto const task = c.agencies->tasks.tasks().find(accepted.task);
  if (!task) return refuse(refusal_code::unknown_job);
  return task_json(c, *task);
}

// Refuses what submitting would refuse, except for a lack of money.
result<contract::AgencyTaskQuote> quote_task(request_context const& c) {
  auto const order = TRY(read_task_submission(c)).order;
  auto const draft = TRY(cloud::draw_up(*c.agencies, c.caller, order));
  auto const is_charged_later =
      order.type == agency::task_type::issue_ticket &&
      draft.wish.fare_most == agency::fine_units{} &&
      c.agencies->back.now()->settings->is_on(offices::setting::bill_fares, scope{});
  return contract::AgencyTaskQuote{
      .currency = ledger_currency_json(c),
      .fee = offices::to_text(draft.wish.fee),
      .fare_most = offices::to_text(draft.wish.fare_most),
      .fare_charged_later = contract::only_if(is_charged_later, true),
      .times = order.for_each ? std::max<std::size_t>(order.terminals.size(), 1) : 1,
      .balance = offices::to_text(c.agencies->tasks.money().balance(c.caller).cash)};
}

result<contract::AgencyProposals> propose_tasks(request_context const& c,
                                                contract::AgencyWords const& body) {
  // The kinds of office that the text may be meant for: the one in the request, else the user's.
  auto kinds = std::set<offices::office_kind>{};
  if (auto const kind = TRY(parsed_if(body.kind, offices::office_kind_named, "kind"))) {
    kinds.insert(*kind);
  } else {
    auto const records = c.agencies->back.now();
    for (auto const office : records->offices_of(c.caller, c.time.now())) {
      kinds.insert(records->offices->kind_of(office));
    }
  }
  auto const books_rail =
      kinds.empty() ? !c.schedule.services.empty() : kinds.contains(offices::office_kind::rail);
  auto const letters = host::class_letters{c.schedule};
  auto const sign_of = [&](place_class_id id) {
    auto const letter = letters.of(id);
    return letter == '?' ? std::string{} : std::string(1, letter);
  };
  auto const today = c.schedule.today(c.time.now());
  auto const meaning = intents::propose(
      body.text, {.schedule = c.schedule,
                  .today = today,
                  .class_sign = sign_of,
                  .books_rail = books_rail,
                  .books_air = !books_rail || kinds.contains(offices::office_kind::air),
                  .money = agency::ledger_currency(*c.agencies),
                  .offers = sold_offers(c.catalog.prices(), c.catalog.products, today)});
  auto out = contract::AgencyProposals{};
  for (auto const& each : meaning.proposals) {
    out.proposals.push_back({.type = offices::name_of(each.type),
                             .params = boost::json::parse(each.parameters).as_object(),
                             .missing = contract::list_of(each.missing),
                             .unused = contract::list_of(each.unused)});
  }
  if (meaning.asks) {
    auto const wording = intents::wording_of(*meaning.asks);
    out.question =
        contract::AgencyProposalsQuestion{.code = wording.code,
                                          .words = contract::list_of(meaning.asks->words),
                                          .text = wording.en,
                                          .text_zh = wording.zh};
  }
  return out;
}

result<contract::AgencyTasks> list_tasks(request_context const& c,
                                         result<contract::AgencyTaskQuery> const& input) {
  auto const filter = TRY(task_filter_of(c, caller_reach(c), input));
  auto const found =
      c.agencies->tasks.tasks().list(filter, TRY(page_at(input->before, input->limit)));
  return contract::AgencyTasks{.tasks = rows_json(c, found.rows, task_json),
                               .next = cursor_json(found.next)};
}

result<contract::AgencyTaskSearchResult> search_tasks(request_context const& c,
                                                      contract::AgencyTaskSearch const& body) {
  auto const& tasks = c.agencies->tasks.tasks();
  auto const is_complete = tasks.is_search_complete();
  auto const token = search_token_of(c, tasks.search_key(body.q));
  auto found = TRY(list_tasks(c, contract::AgencyTaskQuery{.search = token}));
  auto by_code = TRY(list_tasks(c, contract::AgencyTaskQuery{.request_id = body.q})).tasks;
  auto code = upper_case(half_width(body.q));
  std::erase(code, ' ');
  if (agency::locator::parse(code)) {
    auto of_pnr = TRY(list_tasks(c, contract::AgencyTaskQuery{.pnr = code}));
    for (auto& task : of_pnr.tasks) {
      if (task.request_id != body.q) by_code.push_back(std::move(task));
    }
  }
  c.audit_summary = "tasks found:";
  for (auto const& task : found.tasks) c.audit_summary += " " + task.task_id;
  if (found.tasks.empty()) c.audit_summary += " none";
  return contract::AgencyTaskSearchResult{.base = std::move(found),
                                          .search = token,
                                          .complete = is_complete,
                                          .by_code = std::move(by_code)};
}

result<contract::AgencyTaskDetail> get_task(request_context const& c) {
  return task_detail_json(c, TRY(visible_task(c, c.path())));
}

result<contract::AgencyResultPart> get_task_result(
    request_context const& c, result<contract::AgencyResultQuery> const& input) {
  auto const task = TRY(visible_task(c, c.path()));
  return result_part_json(*c.agencies, task.id, TRY(input).offset.as<std::uint64_t>());
}

}  // namespace

void add_task_endpoints(endpoint_table& table) {
  add_scoped<op::publishTask>(table, submit_task);
  add_scoped<op::quoteTask>(table, quote_task);
  add_scoped<op::proposeTasks>(table, propose_tasks);
  add_scoped<op::listTasks, op::listAgencyTasks>(table, list_tasks);
  add_scoped<op::searchTasks, op::searchAgencyTasks>(table, search_tasks);
  add_scoped<op::getTask, op::getAgencyTask>(table, get_task);
  add_scoped<op::getTaskResult, op::getAgencyTaskResult>(table, get_task_result);
}

}  // namespace chepiao::api::agencies
