#include <set>
#include <string>
#include <utility>

#include <boost/json.hpp>

#include "agency/directory/task_names.h"
#include "agency/host/class_letters.h"
#include "agency/nlu/proposal.h"
#include "agency/service/cloud.h"
#include "server/agency/endpoints.h"
#include "server/common/json_body.h"

// What somebody typed or said, as tasks that they may publish.

namespace chepiao::api::cloud {
namespace {

namespace json = boost::json;

// With `type` and `params` as publishing takes them: whoever asked looks at it and sends it back.
json::object told_of(intents::proposal const& p) {
  return {{"type", offices::name_of(p.type)},
          {"params", json::parse(p.parameters)},
          {"missing", json::value_from(p.missing)},
          {"unused", json::value_from(p.unused)}};
}

// The kinds of office that a sentence may be meant for: the one in the request, else the user's.
result<std::set<offices::office_kind>> kinds_meant(asking const& a, json_fields const& fields) {
  if (fields.has("kind")) {
    auto const kind = offices::office_kind_named(TRY(fields.text("kind", kWordMax)));
    if (!kind) return refuse(refusal_code::invalid_field, "kind");
    return std::set{*kind};
  }
  auto const records = a.all.back.now();
  auto out = std::set<offices::office_kind>{};
  for (auto const office : records->offices_of(a.who, a.all.with.time.now())) {
    out.insert(records->offices->kind_of(office));
  }
  return out;
}

}  // namespace

result<told> propose_tasks(asking const& a) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(a.request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"text", "kind"}));
  auto const said = TRY(fields.text("text", intents::kSaidMax));
  auto const version = a.all.with.catalog.current();
  auto const& schedule = version->schedule();
  auto const letters = host::class_letters{schedule};
  auto const sign_of = [&](place_class_id id) {
    auto const letter = letters.of(id);
    return letter == '?' ? std::string{} : std::string(1, letter);
  };
  auto const kinds = TRY(kinds_meant(a, fields));
  auto const books_rail =
      kinds.empty() ? !schedule.services.empty() : kinds.contains(offices::office_kind::rail);
  auto const books_air = !books_rail || kinds.contains(offices::office_kind::air);
  auto out = json::array{};
  for (auto const& each : intents::propose(said, {.schedule = schedule,
                                                  .today = schedule.today(a.all.with.time.now()),
                                                  .class_sign = sign_of,
                                                  .books_rail = books_rail,
                                                  .books_air = books_air})) {
    out.push_back(told_of(each));
  }
  return told{.body = json::object{{"proposals", std::move(out)}}};
}

}  // namespace chepiao::api::cloud
