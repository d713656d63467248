#include "server/agency/read_types.h"

#include <string>
#include <vector>

#include <boost/json.hpp>

#include "agency/directory/task_names.h"

namespace chepiao::api::cloud {
namespace {

result<std::vector<std::string>> read_texts(json_fields const& fields,
                                            std::string_view name,
                                            std::size_t most) {
  auto out = std::vector<std::string>{};
  for (auto const& each : *TRY(fields.list(name, 0, most))) {
    if (!each.is_string()) return refuse(refusal_code::invalid_field, fields.path_of(name));
    out.emplace_back(each.as_string());
  }
  return out;
}

}  // namespace

boost::json::array names_of(std::bitset<agency::kTaskTypes> const& types) {
  auto out = boost::json::array{};
  for (auto i = std::size_t{0}; i < types.size(); ++i) {
    if (types[i]) {
      out.push_back(boost::json::value(offices::name_of(static_cast<agency::task_type>(i))));
    }
  }
  return out;
}

result<std::bitset<agency::kTaskTypes>> read_types(json_fields const& fields,
                                                   std::string_view name) {
  auto out = std::bitset<agency::kTaskTypes>{};
  for (auto const& each : TRY(read_texts(fields, name, agency::kTaskTypes))) {
    auto const type = offices::task_type_named(each);
    if (!type) return refuse(refusal_code::invalid_field, fields.path_of(name));
    out.set(static_cast<std::size_t>(*type));
  }
  return out;
}

result<signing::address_list> read_addresses(json_fields const& fields, std::string_view name) {
  auto const texts = TRY(read_texts(fields, name, signing::kNetworksMax));
  auto list = signing::address_list::parse(texts);
  return list ? result<signing::address_list>{*std::move(list)}
              : refuse(refusal_code::invalid_field, fields.path_of(name));
}

}  // namespace chepiao::api::cloud
