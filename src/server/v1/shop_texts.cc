#include "server/v1/shop_texts.h"

#include <algorithm>
#include <array>
#include <mutex>
#include <utility>

#include "contract/schemas/RewordedTexts.h"
#include "platform/crypto/hash.h"
#include "platform/i18n/operator_translations.h"
#include "platform/i18n/operator_wording.h"
#include "platform/text/byte_view.h"
#include "platform/text/hex.h"
#include "server/contract/writer.h"

namespace chepiao::api::v1 {
namespace {

shop_texts write_shop_texts(text_map const& rewordings, text_map const& translations) {
  auto out = contract::RewordedTexts{};
  for (auto const& [key, text] : rewordings) {
    if (key.starts_with("shop.") || key.starts_with("names.") || key.starts_with("errors.")) {
      out.texts.emplace_back(key, text);
    }
  }
  for (auto const& [source, text] : translations) {
    // A long page comes with its own translation.
    if (std::max(source.size(), text.size()) > kShortTranslationBytesMax) continue;
    if (!out.translations) out.translations.emplace();
    out.translations->emplace_back(source, text);
  }
  auto json = std::make_shared<std::string const>(contract::to_json(out));
  return {.etag = '"' + to_hex(sha256_of(bytes_of(*json))) + '"', .json = std::move(json)};
}

struct written_shop_texts {
  std::shared_ptr<operator_wording const> wording;
  std::shared_ptr<text_map const> translations;
  shop_texts response;
};

}  // namespace

shop_texts shop_texts_in(language in) {
  static auto mutex = std::mutex{};
  static auto all = std::array<written_shop_texts, kLanguages.size()>{};
  auto const lock = std::lock_guard{mutex};
  auto const wording = current_wording();
  auto const translations = current_translations(in);
  auto& known = all.at(std::to_underlying(in));
  if (known.wording != wording || known.translations != translations) {
    known = {wording, translations, write_shop_texts(wording->texts(in), *translations)};
  }
  return known.response;
}

}  // namespace chepiao::api::v1
