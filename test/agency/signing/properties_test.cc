#include <algorithm>
#include <random>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "agency/signing/json_string.h"
#include "agency/signing/parameters.h"
#include "agency/signing/signature.h"
#include "test/agency/signing/request_text.h"

// What holds for every request, tried on made-up ones.

namespace chepiao::signing::test {
namespace {

constexpr auto kRounds = 2'000;

class maker {
 public:
  explicit maker(unsigned seed) : random_{seed} {}

  std::size_t below(std::size_t end) {
    return std::uniform_int_distribution<std::size_t>{0, end - 1}(random_);
  }

  // Letters that matter to the text that is signed.
  std::string text() {
    constexpr auto kPieces =
        std::array<std::string_view, 10>{"a", "b", "&", "=", "\"", "{", "1", "张", " ", "sign"};
    auto out = std::string{"v"};
    for (auto left = below(6); left > 0; --left) {
      out += kPieces.at(below(kPieces.size()));
    }
    return hides_parameter(out) ? text() : out;
  }

  parameters request() {
    auto out = parameters{{"api_key", "ak_7Q2mVb1x"}};
    for (auto left = 1 + below(6); left > 0; --left) {
      out[std::string(1 + below(2), static_cast<char>('a' + below(3)))] = text();
    }
    return out;
  }

  std::string json_in_any_order(parameters const& given) {
    auto members = std::vector<std::string>{};
    for (auto const& [name, value] : given) {
      members.push_back(json_string(name) + ": " + json_string(value));
    }
    std::ranges::shuffle(members, random_);
    auto out = std::string{"{"};
    for (auto const& member : members) {
      out += (out.size() == 1 ? "" : " , ") + member;
    }
    return out + "}";
  }

 private:
  std::mt19937 random_;
};

std::string signature_by(tier by, parameters const& given) {
  return signature_of(string_to_sign(given), kSecret, by);
}

// True where "&name=" begins.
bool begins_parameter(std::string_view text) {
  return text.starts_with('&') && hides_parameter(text.substr(0, text.find('&', 1)));
}

// What somebody would read out of a signed text.
parameters read_back(std::string_view text) {
  auto out = parameters{};
  while (!text.empty()) {
    auto end = std::size_t{1};
    while (end < text.size() && !begins_parameter(text.substr(end))) {
      ++end;
    }
    auto const equals = text.find('=');
    out.emplace(text.substr(0, equals), text.substr(equals + 1, end - equals - 1));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return out;
}

TEST(order_of_parameters, does_not_matter) {
  auto make = maker{1};
  for (auto round = 0; round < kRounds; ++round) {
    auto const given = make.request();
    EXPECT_EQ(read_json(make.json_in_any_order(given)).value(), given);
  }
}

TEST(any_change, changes_the_signature) {
  auto make = maker{2};
  for (auto round = 0; round < kRounds; ++round) {
    auto const given = make.request();
    auto other = given;
    auto const changed =
        std::next(other.begin(), static_cast<std::ptrdiff_t>(make.below(other.size())));
    changed->second = make.text();
    for (auto const by : {tier::md5, tier::hmac}) {
      EXPECT_EQ(signature_by(by, given) == signature_by(by, other), given == other)
          << string_to_sign(given);
    }
  }
}

TEST(signed_text, stands_for_one_request) {
  auto make = maker{3};
  for (auto round = 0; round < kRounds; ++round) {
    auto const given = make.request();
    EXPECT_EQ(read_back(string_to_sign(given)), given) << string_to_sign(given);
  }
}

}  // namespace
}  // namespace chepiao::signing::test
