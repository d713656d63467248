#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <unordered_set>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "back_office/shop/shop_content.h"
#include "back_office/shop/wording_store.h"
#include "contract/wording.h"
#include "planning/catalog_drafts/draft_error.h"
#include "platform/i18n/operator_translations.h"
#include "platform/i18n/operator_wording.h"
#include "platform/text/ascii.h"
#include "platform/text/text_fold.h"
#include "platform/text/typed_text.h"
#include "server/console/catalog/catalog_requests.h"
#include "server/console/endpoints.h"
#include "server/console/shop/operator_texts.h"
#include "server/endpoint/endpoint_table.h"

// The operator's translations of its own texts.

namespace chepiao::api::console {
namespace {

// Those in use, and then the translations whose source is gone.
std::vector<contract::OperatorText> operator_texts_json(std::vector<operator_text> const& all,
                                                        language in) {
  auto const translations = current_translations(in);
  auto out = std::vector<contract::OperatorText>{};
  auto used = std::unordered_set<std::string_view>{};
  for (auto const& each : all) {
    auto shown = untranslated(each, in);
    out.push_back({.kind = each.kind,
                   .source = each.source(),
                   .untranslated = std::move(shown.text),
                   .missing = shown.is_foreign});
    if (auto const own = translations->find(each.source()); own != translations->end()) {
      out.back().text = own->second;
      out.back().missing = false;
      used.insert(own->first);
    }
  }
  for (auto const& [source, text] : *translations) {
    if (used.contains(source)) continue;
    out.push_back({.kind = "unused",
                   .source = source,
                   .untranslated = source,
                   .text = text,
                   .missing = false});
  }
  return out;
}

result<contract::OperatorTexts> list_translations(request_context const& c,
                                                  contract::ListTranslationsQuery const& query) {
  auto const in = parse_language(c.path());
  if (!in) return refuse(refusal_code::not_found, "language");
  auto const all = operator_texts(c);
  auto found = operator_texts_json(all, *in);
  auto const wanted = folded(query.q.value_or(""));
  auto const has_wanted = [&](std::string_view text) {
    return wanted.empty() || folded(text).contains(wanted);
  };
  std::erase_if(found, [&](contract::OperatorText const& each) {
    return (query.missing.value_or(false) && !each.missing) ||
           !(has_wanted(each.source) || has_wanted(each.untranslated) ||
             has_wanted(each.text.value_or("")));
  });
  auto out = contract::OperatorTexts{.texts = {}, .total = found.size(), .missing = {}};
  found.resize(std::min(found.size(), query.limit.as<std::size_t>()));
  out.texts = std::move(found);
  for (auto const each : offered_languages()) {
    out.missing.emplace_back(
        language_code(each),
        std::ranges::count_if(operator_texts_json(all, each), &contract::OperatorText::missing));
  }
  return out;
}

draft_result<void> check_translation(operator_text const& of, std::string_view text) {
  if (visible_text(text).empty()) {
    return reject_field("text", "The translation must not be blank", "译文不能为空");
  }
  auto const bytes_max = of.is_page() ? kShopTextBytesMax : kShortTranslationBytesMax;
  if (text.size() > bytes_max) {
    return reject_field("text", fmt::format("The translation can have at most {} bytes", bytes_max),
                        fmt::format("译文最多 {} 字节", bytes_max));
  }
  auto const is_refused = [&](char c) {
    return (static_cast<unsigned char>(c) < ' ' || c == '\x7f') &&
           !(of.is_page() && kWhitespace.contains(c));
  };
  if (std::ranges::any_of(text, is_refused)) {
    return reject_field("text", "Only a page can have line breaks, and no text control characters",
                        "只有页面可以换行，译文不能包含控制字符");
  }
  return {};
}

draft_result<void> translate_text(request_context const& c, contract::TextTranslation const& body) {
  auto const in = parse_language(c.path());
  if (!in) return refuse(refusal_code::not_found, "language");
  if (!body.text.empty()) {
    auto const all = operator_texts(c);
    auto const found =
        std::ranges::find(all, std::string_view{body.source}, &operator_text::source);
    if (found == all.end()) {
      return reject_field("source",
                          "The shop does not have this text. It may just have been changed",
                          "网站没有这段原文，可能刚被修改");
    }
    TRY(check_translation(*found, body.text));
  }
  if (!c.wording.translate(*in, {{body.source, body.text}})) {
    return reject_field("text", "This language has too many translations. Delete unused ones",
                        "此语言的译文过多，请删除不再使用的译文");
  }
  return {};
}

}  // namespace

void add_translation_endpoints(endpoint_table& table) {
  table.add<op::listTranslations>(list_translations);
  table.add<op::translateText>(translate_text);
}

}  // namespace chepiao::api::console
