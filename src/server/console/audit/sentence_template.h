#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

// The sentences of openapi/audit-sentences.yaml, which also describes their syntax.

namespace chepiao::api::console {

struct sentence_template {
  std::string_view action;  // an operation's id, or a command of the control socket
  bool is_routine = false;  // a read or a quote, which is listed only on request
  std::string_view en;
  std::string_view zh;
};

// Null if there is none.
sentence_template const* sentence_template_of(std::string_view action);

// The text of a placeholder; nothing if the entry does not have that fact.
using placeholder_lookup = std::function<std::optional<std::string>(std::string_view)>;

// Values are inserted as they are, and never read as syntax.
std::string fill_sentence(std::string_view pattern, bool is_done, placeholder_lookup const&);

}  // namespace chepiao::api::console
