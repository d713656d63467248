#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "platform/base/enum_table.h"
#include "sales/offer/rules.h"

namespace chepiao {

// Who sells, and when. Neither has a default, so that no caller sells as the shop by accident.
struct sale_context {
  sale_context(sales_channel through, instant at) : channel{through}, now{at} {}

  sales_channel channel;
  instant now;
};

// How long before a departure the channel stops selling it.
inline seconds sales_cut_off(sale_limits const& limits, sales_channel channel) {
  return channel == sales_channel::web ? limits.web_cut_off : seconds{};
}

// The catalog as one channel sells it at one moment. The rules outlive it.
struct point_of_sale : sale_context {
  point_of_sale(selling_rules const& in_force, sale_context context)
      : sale_context{context},
        rules{in_force},
        today{in_force.schedule.today(context.now)},
        cut_off{sales_cut_off(in_force.limits, context.channel)} {}

  // What departs by this time is no longer sold.
  instant closed_until() const { return now + cut_off; }

  selling_rules const& rules;
  service_day today;
  seconds cut_off;  // negative for the crew, who also sell after the departure
};

// As products, quotas and the API name them.
inline constexpr auto kSalesChannelNames =
    std::to_array<std::string_view>({"web", "counter", "agency"});

inline std::string_view channel_name(sales_channel channel) {
  return enum_entry(kSalesChannelNames, channel);
}

inline std::optional<sales_channel> channel_called(std::string_view name) {
  for (auto const each : kEnumValues<sales_channel>) {
    if (channel_name(each) == name) return each;
  }
  return std::nullopt;
}

// How a refusal names a field of the leg it speaks of: "legs[0].from", or "from" where there are no
// legs. Text is only made for a refusal.
struct leg_field {
  std::optional<std::size_t> leg;
  char const* list = "legs";

  std::string operator()(char const* name) const {
    return leg ? std::string{list} + "[" + std::to_string(*leg) + "]." + name : name;
  }
};

inline std::string passenger_field(std::size_t passenger, char const* name) {
  return leg_field{passenger, "passengers"}(name);
}

}  // namespace chepiao
