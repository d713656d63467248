#include "server/compat12306/party.h"

#include <algorithm>
#include <array>
#include <utility>

#include <boost/json.hpp>

#include "identity/accounts/personal_data.h"
#include "platform/base/enum_table.h"
#include "server/common/order_text.h"
#include "server/common/wire_names.h"
#include "server/compat12306/tokens.h"

namespace chepiao::api::wire12306 {
namespace {

namespace json = boost::json;

constexpr auto kPartyMax = std::size_t{16};
constexpr auto kParts = std::size_t{9};
constexpr auto kWaitingParts = std::size_t{5};

constexpr auto kTypes =
    std::to_array<std::pair<std::string_view, passenger_type>>({{"1", passenger_type::adult},
                                                                {"2", passenger_type::child},
                                                                {"3", passenger_type::student},
                                                                {"4", passenger_type::disabled}});
static_assert(covers_enum(kTypes));
constexpr auto kDocuments = std::to_array<std::pair<std::string_view, document_type>>(
    {{"1", document_type::resident_id},
     {"B", document_type::passport},
     {"C", document_type::hk_macau_permit},
     {"G", document_type::taiwan_permit},
     {"H", document_type::foreigner_residence}});

template <typename Table, typename Value>
std::string_view name_in(Table const& table, Value value) {
  auto const found = std::ranges::find(table, value, [](auto const& row) { return row.second; });
  return found != table.end() ? found->first : table.front().first;
}

template <typename Table>
auto value_in(Table const& table, std::string_view name)
    -> std::optional<decltype(table.front().second)> {
  auto const found = std::ranges::find(table, name, [](auto const& row) { return row.first; });
  return found != table.end() ? std::optional{found->second} : std::nullopt;
}

std::vector<std::string_view> split(std::string_view text, char at) {
  auto out = std::vector<std::string_view>{};
  for (auto end = text.find(at); end != std::string_view::npos; end = text.find(at)) {
    out.push_back(text.substr(0, end));
    text.remove_prefix(end + 1);
  }
  out.push_back(text);
  return out;
}

}  // namespace

std::optional<std::vector<party_member>> party_in(std::string_view text) {
  auto out = std::vector<party_member>{};
  for (auto const entry : split(text, '_')) {
    auto const parts = split(entry, ',');
    auto const type = parts.size() == kParts ? type_numbered(parts[2]) : std::nullopt;
    if (!type || parts[0].size() > 1 || out.size() == kPartyMax) {
      return std::nullopt;
    }
    out.push_back({.seat = parts[0].empty() ? char{} : parts[0][0],
                   .type = *type,
                   .token = std::string{parts.back()}});
  }
  return out;
}

std::optional<std::vector<party_member>> waiting_party_in(std::string_view text) {
  auto out = std::vector<party_member>{};
  for (auto const entry : split(text, ';')) {
    if (entry.empty()) {
      continue;  // each ends with the mark
    }
    auto const parts = split(entry, '#');
    auto const type = parts.size() >= kWaitingParts ? type_numbered(parts[0]) : std::nullopt;
    if (!type || out.size() == kPartyMax) {
      return std::nullopt;
    }
    out.push_back({.seat = 0, .type = *type, .token = std::string{parts[kWaitingParts - 1]}});
  }
  return out.empty() ? std::nullopt : std::optional{std::move(out)};
}

std::string_view digit_of(passenger_type type) {
  return name_in(kTypes, type);
}

std::optional<passenger_type> type_numbered(std::string_view digit) {
  return value_in(kTypes, digit);
}

std::string_view letter_of(document_type type) {
  return name_in(kDocuments, type);
}

std::optional<document_type> document_lettered(std::string_view letter) {
  return value_in(kDocuments, letter);
}

std::optional<json::array> passengers_of(identity const& people,
                                         account_id account,
                                         std::vector<party_member> const& party) {
  auto out = json::array{};
  for (auto const& member : party) {
    auto const id = passenger_in(people.signature(), account, member.token);
    auto const who = id ? people.personal().traveller_of(*id) : std::nullopt;
    if (!who) {
      return std::nullopt;
    }
    out.push_back(json::object{{"name", who->name},
                               {"document_type", api::text_of(who->document)},
                               {"document_number", who->document_number},
                               {"type", api::text_of(member.type)}});
  }
  return out;
}

}  // namespace chepiao::api::wire12306
