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

}  // namespace

result<told> propose_tasks(asking const& a) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(a.request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"text"}));
  auto const said = TRY(fields.text("text", intents::kSaidMax));
  auto const version = a.all.with.catalog.current();
  auto const& schedule = version->schedule();
  auto const letters = host::class_letters{schedule};
  auto const sign_of = [&](place_class_id id) {
    auto const letter = letters.of(id);
    return letter == '?' ? std::string{} : std::string(1, letter);
  };
  auto out = json::array{};
  for (auto const& each : intents::propose(said, {.schedule = schedule,
                                                  .today = schedule.today(a.all.with.time.now()),
                                                  .class_sign = sign_of})) {
    out.push_back(told_of(each));
  }
  return told{.body = json::object{{"proposals", std::move(out)}}};
}

}  // namespace chepiao::api::cloud
