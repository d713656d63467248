#include "cli/agent/handed_task.h"

#include "platform/text/json_members.h"

namespace chepiao::agent {

std::optional<handed_task> task_in(boost::json::value const& given) {
  auto const* const all = given.if_object();
  if (all == nullptr) {
    return std::nullopt;
  }
  auto out = handed_task{.id = std::string{string_at(*all, "taskId")},
                         .type = std::string{string_at(*all, "type")},
                         .lease = std::string{string_at(*all, "leaseId")},
                         .only_look = string_at(*all, "mode") == "verify"};
  out.params = object_at(*all, "params");
  return out.id.empty() || out.lease.empty() ? std::nullopt : std::optional{out};
}

boost::json::object as_json(handed_task const& task) {
  return {{"taskId", task.id},
          {"type", task.type},
          {"leaseId", task.lease},
          {"mode", task.only_look ? "verify" : "execute"},
          {"params", task.params}};
}

}  // namespace chepiao::agent
