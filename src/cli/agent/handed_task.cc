#include "cli/agent/handed_task.h"

namespace chepiao::agent {

std::string text_in(boost::json::object const& of, std::string_view name) {
  auto const* const found = of.if_contains(name);
  return found != nullptr && found->is_string() ? std::string{found->get_string()} : std::string{};
}

std::optional<handed_task> task_in(boost::json::value const& given) {
  auto const* const all = given.if_object();
  if (all == nullptr) {
    return std::nullopt;
  }
  auto out = handed_task{.id = text_in(*all, "taskId"),
                         .type = text_in(*all, "type"),
                         .lease = text_in(*all, "leaseId"),
                         .only_look = text_in(*all, "mode") == "verify"};
  if (auto const* const params = all->if_contains("params"); params && params->is_object()) {
    out.params = params->get_object();
  }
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
