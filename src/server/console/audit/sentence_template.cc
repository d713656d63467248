#include "server/console/audit/sentence_template.h"

#include <algorithm>

#include "platform/text/scan.h"

namespace chepiao::api::console {
namespace {

std::optional<std::string> fill_placeholders(std::string_view rest,
                                             bool is_done,
                                             placeholder_lookup const& value_of) {
  auto out = std::string{};
  while (!rest.empty()) {
    out += take_field(rest, '{');
    auto name = take_field(rest, '}');
    if (name.contains('/')) {
      auto const infinitive = take_field(name, '/');
      out += is_done ? name : infinitive;
    } else if (name.contains('=')) {
      auto const value = value_of(take_field(name, '='));
      if (value != name) return std::nullopt;
    } else if (!name.empty()) {
      auto const value = value_of(name);
      if (!value) return std::nullopt;
      out += *value;
    }
  }
  return out;
}

}  // namespace

sentence_template const* sentence_template_of(std::string_view action) {
  static constexpr sentence_template kTemplates[] = {
#include "contract/audit_sentences.inc"
  };
  auto const* const found = std::ranges::find(kTemplates, action, &sentence_template::action);
  return found == std::end(kTemplates) ? nullptr : found;
}

std::string fill_sentence(std::string_view pattern,
                          bool is_done,
                          placeholder_lookup const& value_of) {
  auto const or_unknown = [&](std::string_view name) { return value_of(name).value_or("?"); };
  auto out = std::string{};
  while (!pattern.empty()) {
    out += fill_placeholders(take_field(pattern, '['), is_done, or_unknown).value_or("");
    for (auto choices = take_field(pattern, ']'); !choices.empty();) {
      if (auto const filled = fill_placeholders(take_field(choices, '|'), is_done, value_of)) {
        out += *filled;
        break;
      }
    }
  }
  return out;
}

}  // namespace chepiao::api::console
