#include "agency/service/task_order.h"

#include <algorithm>
#include <initializer_list>
#include <set>

#include <boost/json.hpp>

#include "agency/directory/task_names.h"
#include "agency/directory/terminal_refusals.h"
#include "agency/service/air_fields.h"
#include "agency/service/air_parameters.h"
#include "agency/service/exact_json.h"
#include "agency/service/numbers.h"
#include "agency/service/rail_parameters.h"
#include "agency/service/terminal_choice.h"
#include "platform/text/ascii.h"
#include "platform/text/json_fields.h"

namespace chepiao::api::cloud {
namespace {

using offices::office_kind;

constexpr auto kTypeNameMax = std::size_t{200};
constexpr auto kGroupNameMax = std::size_t{256};
constexpr auto kPriorityMax = 5;

result<std::optional<office_kind>> kind_in(air_fields const& fields) {
  if (fields.has("kind")) {
    auto const kind = offices::office_kind_named(lower_case(fields.text("kind")));
    if (!kind) return refuse(refusal_code::invalid_field, fields.strict().path_of("kind"));
    return kind;
  }
  auto const has_any = [&](std::initializer_list<std::string_view> names) {
    return std::ranges::any_of(names, [&](std::string_view name) { return fields.has(name); });
  };
  if (has_any({"train", "trainTypes"})) return office_kind::rail;
  if (has_any({"segments", "flight", "airline", "cabin"})) return office_kind::air;
  if (has_any({"class"})) return office_kind::rail;
  return std::nullopt;
}

result<task_order> read_parameters(agency::task_type type,
                                   boost::json::object const& given,
                                   std::string_view extra,
                                   std::string const& prefix) {
  auto kind = TRY(kind_in({given, prefix}));
  if (type == agency::task_type::change_ticket) {
    if (kind == office_kind::air) return refuse(refusal_code::change_is_rail_only);
    kind = office_kind::rail;
  }
  auto out = task_order{.type = type, .kind = kind, .prefix = prefix};
  if (kind == office_kind::rail) {
    out.rail = TRY(read_rail_parameters(type, given, prefix));
    out.air = refuse(refusal_code::not_allowed, "office");
  } else if (kind == office_kind::air) {
    out.rail = refuse(refusal_code::not_allowed, "office");
    out.air = TRY(read_air_parameters(type, given, extra, prefix));
  } else {
    out.rail = read_rail_parameters(type, given, prefix);
    out.air = read_air_parameters(type, given, extra, prefix);
    if (!out.rail && !out.air) {
      // Air rules are the more lenient, so what they refuse is wrong for any office. A booking
      // that names no flight is taken for a train's.
      return std::unexpected{(type == agency::task_type::book_pnr ? out.rail : out.air).error()};
    }
  }
  return out;
}

result<void> read_choices(boost::json::object const& body, task_order& into) {
  auto const fields = json_fields{body, ""};
  if (fields.has("priority")) {
    into.priority = static_cast<std::uint8_t>(TRY(fields.number("priority", 1, kPriorityMax)));
  }
  into.terminals = TRY(read_terminal_choice(body));
  into.for_each = fields.has("for_each") && TRY(fields.flag("for_each"));
  if (fields.has("group")) {
    into.group = TRY(fields.text("group", kGroupNameMax));
  }
  return {};
}

// Text that is not JSON stays text, for the reader of the field to refuse or accept.
boost::json::value json_or_text(std::string_view text) {
  auto failed = boost::system::error_code{};
  auto parsed = boost::json::parse(text, failed);
  return failed ? boost::json::value(text) : parsed;
}

// As forms and programs write it: true, True or 1.
boost::json::value flag_or_text(std::string_view text) {
  auto const word = lower_case(text);
  return json_or_text(word == "1" ? "true" : word == "0" ? "false" : word);
}

}  // namespace

result<task_order> read_order(boost::json::object const& body, std::string_view text) {
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"type", "params", "priority", "terminals", "terminal_ids", "terminal_id",
                   "for_each", "group"}));
  auto const type = offices::task_type_named(TRY(fields.text("type", kTypeNameMax)));
  if (!type) return refuse(refusal_code::invalid_field, "type");
  auto const* const params = body.if_contains("params");
  if (params == nullptr || !params->is_object()) {
    return refuse(refusal_code::invalid_field, "params");
  }
  auto const extra = params->get_object().contains("extra")
                         ? member_text(member_text(text, "params"), "extra")
                         : std::string{};
  auto out = TRY(read_parameters(*type, params->get_object(), extra, "params"));
  TRY(read_choices(body, out));
  return out;
}

std::string choices_of(task_order const& order) {
  auto out = boost::json::object{};
  if (order.priority != task_order{}.priority) out["priority"] = order.priority;
  if (order.for_each) out["for_each"] = true;
  if (!order.group.empty()) out["group"] = order.group;
  if (!order.terminals.empty()) {
    auto const sorted = std::set(order.terminals.begin(), order.terminals.end());
    auto& terminals = out["terminals"].emplace_array();
    for (auto const id : sorted) {
      terminals.push_back(boost::json::value(text_of(id)));
    }
  }
  return out.empty() ? std::string{} : boost::json::serialize(out);
}

result<task_order> read_signed_order(agency::task_type type, signing::parameters const& given) {
  auto parameters = boost::json::object{};
  auto choices = boost::json::object{};
  for (auto const& [name, value] : signing::business_parameters(given)) {
    if (name == "priority" ||
        std::ranges::find(kTerminalChoiceNames, name) != kTerminalChoiceNames.end()) {
      choices[name] = json_or_text(value);
    } else if (name == "for_each") {
      choices[name] = flag_or_text(value);
    } else if (name == "group") {
      choices[name] = value;
    } else if (name == "passengers" || name == "segments") {
      parameters[name] = json_or_text(value);
    } else {
      parameters[name] = value;
    }
  }
  auto out = TRY(read_parameters(type, parameters, signing::value_of(given, "extra"), ""));
  TRY(read_choices(choices, out));
  return out;
}

}  // namespace chepiao::api::cloud
