#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "back_office/shop/wording_store.h"
#include "contract/wording.h"
#include "planning/catalog_drafts/draft_error.h"
#include "platform/i18n/operator_wording.h"
#include "platform/text/ascii.h"
#include "platform/text/typed_text.h"
#include "server/console/catalog/catalog_requests.h"
#include "server/console/endpoints.h"
#include "server/endpoint/endpoint_table.h"

// The operator's choice of languages, and its rewordings of what passengers read.

namespace chepiao::api::console {
namespace {

result<language> language_in_path(request_context const& c) {
  if (auto const known = parse_language(c.path())) return *known;
  return refuse(refusal_code::not_found, "language");
}

contract::PassengerText passenger_text_json(text_map::value_type const& original,
                                            text_map const& reworded) {
  auto out = contract::PassengerText{.key = original.first, .original = original.second};
  if (auto const own = reworded.find(original.first); own != reworded.end()) out.text = own->second;
  return out;
}

result<contract::PassengerText> passenger_text_in_path(request_context const& c) {
  auto const in = TRY(language_in_path(c));
  auto const original = built_in_texts(in).find(c.path(1));
  if (original == built_in_texts(in).end()) return refuse(refusal_code::not_found, "key");
  return passenger_text_json(*original, current_wording()->texts(in));
}

result<contract::PassengerTexts> list_passenger_texts(request_context const& c) {
  auto const in = TRY(language_in_path(c));
  auto const wording = current_wording();
  return contract::PassengerTexts{contract::list_of(built_in_texts(in), [&](auto const& each) {
    return passenger_text_json(each, wording->texts(in));
  })};
}

draft_result<void> check_rewording(contract::PassengerText const& of, std::string_view text) {
  if (visible_text(text).empty() || blank_controls(text) != text) {
    return reject_field("text", "The text must not be blank or contain line breaks",
                        "文案不能为空，也不能包含换行符");
  }
  if (auto const problem = check_placeholders(of.key, of.original, text)) {
    auto const name = "{" + problem->name + "}";
    return problem->is_missing
               ? reject_field("text", fmt::format("The text must contain {}", name),
                              fmt::format("文案必须包含 {}", name))
               : reject_field("text", fmt::format("This text has no placeholder {}", name),
                              fmt::format("此文案没有占位符 {}", name));
  }
  if (std::ranges::count(text, '{') != std::ranges::count(text, '}')) {
    return reject_field("text", "Use braces only around placeholders", "花括号只能用于占位符");
  }
  return {};
}

draft_result<contract::PassengerText> reword_passenger_text(request_context const& c,
                                                            contract::Rewording const& body) {
  auto const in = TRY(language_in_path(c));
  auto const before = TRY(passenger_text_in_path(c));
  TRY(check_rewording(before, body.text));
  c.wording.reword(
      in, c.path(1),
      body.text == before.original ? std::nullopt : std::optional<std::string>{body.text});
  return TRY(passenger_text_in_path(c));
}

result<void> reset_passenger_text(request_context const& c) {
  auto const in = TRY(language_in_path(c));
  TRY(passenger_text_in_path(c));
  c.wording.reword(in, c.path(1), std::nullopt);
  return {};
}

draft_result<contract::OfferedLanguages> set_offered_languages(
    request_context const& c, contract::OfferedLanguages const& body) {
  auto chosen = std::vector<language>{};
  for (auto const& code : body.languages) {
    auto const each = parse_language(code).value();
    if (std::ranges::find(chosen, each) != chosen.end()) {
      return reject_field("languages", "List each language once", "每种语言只能出现一次");
    }
    chosen.push_back(each);
  }
  c.wording.set_languages(chosen);
  return body;
}

std::string offered_languages_snapshot(request_context const&) {
  return contract::to_json(
      contract::OfferedLanguages{contract::list_of(offered_languages(), language_code)});
}

std::string passenger_text_snapshot(request_context const& c) {
  auto const text = passenger_text_in_path(c);
  return text ? contract::to_json(*text) : "";
}

}  // namespace

void add_wording_endpoints(endpoint_table& table) {
  table.add<op::setLanguages>(set_offered_languages, {offered_languages_snapshot});
  table.add<op::listTexts>(list_passenger_texts);
  table.add<op::rewordText>(reword_passenger_text, {passenger_text_snapshot});
  table.add<op::resetText>(reset_passenger_text, {passenger_text_snapshot});
}

}  // namespace chepiao::api::console
