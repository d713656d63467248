#include "platform/i18n/text_catalog.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <regex>
#include <set>
#include <string>

#include <gtest/gtest.h>

#include "platform/i18n/local_format.h"
#include "platform/text/ascii.h"

// All parts of all catalogs in locales/, against the English ones and against the C++ sources.

namespace chepiao::text_catalog_tests {
namespace {

using names = std::set<std::string>;

struct key_parts {
  explicit key_parts(std::string key) : stem{std::move(key)} {
    plural = take_suffix({"_zero", "_one", "_two", "_few", "_many", "_other"});
    mode = take_suffix({"_rail", "_bus", "_ferry", "_china"});
  }
  std::string take_suffix(names const& suffixes) {
    for (auto const& each : suffixes) {
      if (stem.ends_with(each)) {
        stem.resize(stem.size() - each.size());
        return each;
      }
    }
    return {};
  }

  std::string stem;
  std::string mode;
  std::string plural;
};

// The neutral English text of a stem, in its general form.
std::string const* reference_text(std::string const& stem) {
  auto const& english = built_in_texts(language::en);
  auto const found = english.find(english.contains(stem) ? stem : stem + "_other");
  return found == english.end() ? nullptr : &found->second;
}

void for_every_text(auto const& check) {
  for (auto const in : kLanguages) {
    for (auto const& [key, text] : built_in_texts(in)) {
      SCOPED_TRACE(testing::Message{} << language_code(in) << ' ' << key << ": " << text);
      check(in, key_parts{key}, text);
    }
  }
}

TEST(text_catalogs, have_a_neutral_text_in_every_language_for_every_key) {
  ASSERT_GT(built_in_texts(language::en).size(), 1000U);
  for_every_text([](language, key_parts const& key, std::string const&) {
    for (auto const other : kLanguages) {
      EXPECT_TRUE(built_in_texts(other).contains(key.stem + (key.plural.empty() ? "" : "_other")))
          << "is missing in " << language_code(other);
    }
  });
}

TEST(text_catalogs, have_the_plural_forms_of_their_language) {
  auto forms = std::map<language, names>{};
  for (auto const in : kLanguages) {
    for (auto number = 0; number <= 200; ++number) {
      forms[in].insert("_" + plural_category(number, in));
    }
  }
  for_every_text([&](language in, key_parts const& key, std::string const&) {
    if (key.plural.empty()) return;
    EXPECT_TRUE(forms[in].contains(key.plural));
    for (auto const& form : forms[in]) {
      EXPECT_TRUE(built_in_texts(in).contains(key.stem + key.mode + form)) << "lacks " << form;
    }
  });
}

TEST(text_catalogs, are_single_lines_with_the_placeholders_of_the_english_text) {
  for_every_text([](language, key_parts const& key, std::string const& text) {
    EXPECT_FALSE(text.empty());
    EXPECT_EQ(blank_controls(text), text);
    EXPECT_EQ(std::ranges::count(text, '{'), std::ranges::count(text, '}'));
    auto const* const reference = reference_text(key.stem);
    ASSERT_NE(reference, nullptr);
    auto wanted = placeholders_in(*reference);
    if (key.plural == "_one" && !text.contains("{count}")) wanted.erase("count");
    EXPECT_EQ(placeholders_in(text), wanted);
  });
}

TEST(text_catalogs, speak_of_trains_only_in_rail_variants) {
  auto const harmless = std::regex{R"(\{\w+\}|乘车次数)"};  // the latter means "rides"
  auto const rail_word = std::regex{
      R"(\b(trains?|railways?|platforms?|carriages?|tren|trenes|zug(es|s|nummer)?|zügen?|gleis\w*)\b)"
      "|bahnhof|列车|火车|车次|车厢",
      std::regex::icase};
  ASSERT_TRUE(std::regex_search("Ihr Zug fällt aus", rail_word));
  for_every_text([&](language, key_parts const& key, std::string const& text) {
    EXPECT_TRUE(key.mode == "_rail" ||
                !std::regex_search(std::regex_replace(text, harmless, ""), rail_word));
  });
}

// A key is written whole, at the start of a literal or after the "@" or "|" of a template.
names keys_in_sources(names const& parts) {
  auto out = names{};
  for (auto const& file :
       std::filesystem::recursive_directory_iterator{CHEPIAO_SOURCE_DIR "/src"}) {
    if (file.path().extension() != ".cc") continue;
    auto text = std::string{};
    std::getline(std::ifstream{file.path()}, text, '\0');
    for (auto const& part : parts) {
      for (auto at = text.find(part, 1); at != std::string::npos; at = text.find(part, at + 1)) {
        auto const end = text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_.", at);
        auto const key = text.substr(at, end - at);
        auto const is_other_name =
            key.ends_with(".pdf") || key.ends_with(".xml") || key == "message.timeout.ms";
        if (std::string_view{"\"@|"}.contains(text[at - 1]) && key != part && !is_other_name) {
          out.insert(key);
        }
      }
    }
  }
  return out;
}

TEST(text_catalogs, have_exactly_the_keys_that_the_server_uses) {
  auto stems = names{};
  auto parts = names{};
  for (auto const& [key, text] : built_in_texts(language::en)) {
    if (key.starts_with("shop.") || key.starts_with("errors.")) continue;
    stems.insert(key_parts{key}.stem);
    parts.insert(key.substr(0, key.find('.') + 1));
  }
  auto used = keys_in_sources(parts);
  // Completed by a kind of discount. The tests of sales/offer ask for each.
  auto const discounts = std::string{"ticket.discount."};
  ASSERT_EQ(used.erase(discounts), 1U);
  for (auto const& key : stems) {
    if (key.starts_with(discounts)) used.insert(key);
  }
  for (auto const& key : used) {
    EXPECT_TRUE(stems.contains(key)) << key << " is in no catalog";
  }
  for (auto const& key : stems) {
    EXPECT_TRUE(used.contains(key) || key.starts_with("names.")) << key << " is not used";
  }
}

}  // namespace
}  // namespace chepiao::text_catalog_tests
