#include "platform/i18n/translator.h"

#include <algorithm>
#include <cstdint>
#include <stdexcept>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "platform/i18n/local_format.h"
#include "platform/i18n/operator_country.h"
#include "platform/i18n/operator_translations.h"
#include "platform/i18n/operator_wording.h"
#include "platform/text/country_code.h"
#include "platform/text/scan.h"

namespace chepiao {
namespace {

// The most specific first.
std::vector<std::string> variant_keys(translator const& reader,
                                      std::string_view key,
                                      text_map const& values) {
  auto const value = values.find("count");
  auto const number =
      value == values.end() ? std::nullopt : parse_integer<std::int32_t>(value->second);
  auto out = std::vector<std::string>{};
  auto const add = [&](std::string const& stem) {
    if (number) out.push_back(fmt::format("{}_{}", stem, plural_category(*number, reader.in)));
    out.push_back(stem + "_other");
    out.push_back(stem);
  };
  if (operator_country() == kChina) out.push_back(fmt::format("{}_china", key));
  if (reader.mode) add(fmt::format("{}_{}", key, name_of(*reader.mode)));
  add(std::string{key});
  return out;
}

std::string unfilled_text(translator const& reader, std::string_view key, text_map const& values) {
  auto const& originals = built_in_texts(reader.in);
  auto const wording = current_wording();
  auto const& reworded = wording->texts(reader.in);
  for (auto const& variant : variant_keys(reader, key, values)) {
    if (auto const own = reworded.find(variant); own != reworded.end()) return own->second;
    if (auto const text = originals.find(variant); text != originals.end()) return text->second;
  }
  throw std::out_of_range{fmt::format("no text {} in {}", key, language_code(reader.in))};
}

}  // namespace

std::string translator::operator()(std::string_view key, text_map const& values) const {
  return fill_placeholders(unfilled_text(*this, key, values), values);
}

std::optional<std::string> translator::if_complete(std::string_view key,
                                                   text_map const& values) const {
  auto const text = unfilled_text(*this, key, values);
  auto const has_value = [&](std::string const& each) { return values.contains(each); };
  if (!std::ranges::all_of(placeholders_in(text), has_value)) return std::nullopt;
  return fill_placeholders(text, values);
}

std::string translator::name(std::string const& chinese, std::string const& english) const {
  auto const source = source_text(chinese, english);
  if (auto own = translation_of(source, in)) return *std::move(own);
  auto const stored = in == language::zh && !chinese.empty() ? chinese : source;
  return built_in_name_in(stored, in).value_or(std::string{stored});
}

std::string translator::place(std::string_view local, std::string_view english) const {
  return translation_of(source_text(local, english), in)
      .value_or(std::string{untranslated_place(local, english, in)});
}

std::string translator::reason(refusal_id code) const {
  auto const& row = code.row();
  auto const key = fmt::format("errors.{}", row.wire_code);
  if (built_in_texts(in).contains(key)) return (*this)(key);
  return std::string{in == language::zh ? row.text_zh : row.text_en};
}

}  // namespace chepiao
