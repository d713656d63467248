#include "catalog/import/gtfs_schema.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <vector>

namespace chepiao {
namespace {

// Lists are separated by spaces. `required` is what the importer cannot do without, which is less
// than the specification requires.
struct gtfs_layout {
  std::string_view file;
  std::string_view required;
  std::string_view standard;
  std::string_view extensions;
};

constexpr auto kGtfsLayouts = std::to_array<gtfs_layout>({
    {"agency.txt", "agency_name agency_timezone",
     "agency_id agency_url agency_lang agency_phone agency_fare_url agency_email cemv_support",
     "agency_branding_url agency_noc ticketing_deep_link_id tts_agency_name"},
    {"feed_info.txt", "",
     "feed_publisher_name feed_publisher_url feed_lang default_lang feed_start_date feed_end_date "
     "feed_version feed_contact_email feed_contact_url",
     "feed_id feed_license conv_rev plan_rev"},
    {"stops.txt", "stop_id",
     "stop_code stop_name tts_stop_name stop_desc stop_lat stop_lon zone_id stop_url "
     "location_type parent_station stop_timezone wheelchair_boarding level_id platform_code "
     "stop_access",
     "position direction platform_name stop_address municipality on_street at_street vehicle_type "
     "signposted_as original_stop_id"},
    {"routes.txt", "route_id",
     "agency_id route_short_name route_long_name route_desc route_type route_url route_color "
     "route_text_color route_sort_order continuous_pickup continuous_drop_off network_id "
     "cemv_support",
     "min_headway_minutes eligibility_restricted tts_route_short_name tts_route_long_name "
     "route_branding_url route_fare_class line_id listed_route as_route bikes_allowed "
     "checkin_duration jp_parent_route_id"},
    {"trips.txt", "trip_id route_id service_id",
     "trip_headsign trip_short_name direction_id block_id shape_id wheelchair_accessible "
     "bikes_allowed cars_allowed safe_duration_factor safe_duration_offset",
     "trip_type trip_long_name trip_bikes_allowed trip_route_type route_pattern_id "
     "realtime_trip_id original_trip_id exceptional peak_offpeak ticketing_trip_id ticketing_type "
     "drt_max_travel_time drt_avg_travel_time drt_advance_book_min drt_pickup_message "
     "drt_drop_off_message continuous_pickup_message continuous_drop_off_message "
     "tts_trip_headsign tts_trip_short_name jp_trip_desc jp_trip_desc_symbol jp_office_id "
     "jp_pattern_id"},
    {"stop_times.txt", "trip_id stop_id stop_sequence arrival_time departure_time",
     "location_group_id location_id stop_headsign start_pickup_drop_off_window "
     "end_pickup_drop_off_window pickup_type drop_off_type continuous_pickup continuous_drop_off "
     "shape_dist_traveled timepoint pickup_booking_rule_id drop_off_booking_rule_id",
     "start_service_area_id end_service_area_id start_service_area_radius end_service_area_radius "
     "mean_duration_factor mean_duration_offset safe_duration_factor safe_duration_offset "
     "tts_stop_headsign min_arrival_time max_departure_time checkpoint_id fare_units_traveled "
     "ticketing_type track note_id"},
    {"calendar.txt",
     "service_id monday tuesday wednesday thursday friday saturday sunday start_date end_date", "",
     "service_name"},
    {"calendar_dates.txt", "service_id date exception_type", "", "holiday_name"},
    {"frequencies.txt", "trip_id start_time end_time headway_secs", "exact_times", ""},
    {"transfers.txt", "",
     "from_stop_id to_stop_id from_route_id to_route_id from_trip_id to_trip_id transfer_type "
     "min_transfer_time",
     "min_walk_time min_wheelchair_time suggested_buffer_time wheelchair_transfer"},
    {"translations.txt", "",
     "table_name field_name language translation record_id record_sub_id field_value",
     "trans_id lang"},
    {"fare_attributes.txt", "fare_id price",
     "currency_type payment_method transfers agency_id transfer_duration", "ic_price"},
    {"fare_rules.txt", "fare_id", "route_id origin_id destination_id contains_id", ""},
    {"timeframes.txt", "timeframe_group_id service_id", "start_time end_time", ""},
    {"rider_categories.txt", "rider_category_id",
     "rider_category_name is_default_fare_category eligibility_url",
     "rider_category_description min_age max_age"},
    {"fare_products.txt", "fare_product_id amount currency",
     "fare_product_name rider_category_id fare_media_id",
     "duration_start duration_amount duration_unit duration_type"},
    {"fare_leg_rules.txt", "fare_product_id",
     "leg_group_id network_id from_area_id to_area_id from_timeframe_group_id "
     "to_timeframe_group_id rule_priority",
     "transfer_only"},
    {"fare_leg_join_rules.txt", "from_network_id to_network_id", "from_stop_id to_stop_id", ""},
    {"fare_transfer_rules.txt", "fare_transfer_type",
     "from_leg_group_id to_leg_group_id transfer_count duration_limit duration_limit_type "
     "fare_product_id",
     "filter_fare_product_id fare_media_behavior fare_product_behavior"},
    {"areas.txt", "", "area_id area_name", ""},
    {"stop_areas.txt", "area_id stop_id", "", ""},
    {"route_networks.txt", "route_id", "network_id", ""},
});

// Files that are counted but not read: first the specification's, then extensions.
constexpr auto kUnreadGtfsFiles = std::string_view{
    "attributions.txt booking_rules.txt fare_media.txt levels.txt "
    "location_group_stops.txt location_groups.txt networks.txt pathways.txt shapes.txt "
    "agency_jp.txt calendar_attributes.txt checkpoints.txt directions.txt facilities.txt "
    "facilities_properties.txt fare_rider_categories.txt farezone_attributes.txt lines.txt "
    "linked_datasets.txt multi_route_trips.txt office_jp.txt pattern_jp.txt realtime_routes.txt "
    "route_attributes.txt route_patterns.txt routes_jp.txt runcut.txt stop_attributes.txt "
    "ticketing_deep_links.txt ticketing_identifiers.txt timetable_notes.txt "
    "timetable_notes_references.txt timetable_pages.txt timetable_stop_order.txt timetables.txt"};

constexpr auto kRequiredGtfsFiles = std::to_array<std::string_view>(
    {"agency.txt", "routes.txt", "stop_times.txt", "stops.txt", "trips.txt"});

void append_words(std::vector<std::string_view>& words, std::string_view list) {
  for (auto const word : std::views::split(list, ' ')) {
    words.emplace_back(word.begin(), word.end());
  }
}

}  // namespace

std::span<std::string_view const> gtfs_file_names() {
  static auto const names = [] {
    auto all = std::vector<std::string_view>{};
    for (auto const& layout : kGtfsLayouts) {
      all.push_back(layout.file);
    }
    append_words(all, kUnreadGtfsFiles);
    return all;
  }();
  return names;
}

table_columns gtfs_columns(std::string_view file) {
  auto columns = table_columns{};
  auto const* const layout = std::ranges::find(kGtfsLayouts, file, &gtfs_layout::file);
  if (layout != kGtfsLayouts.end()) {
    append_words(columns.required, layout->required);
    append_words(columns.optional, layout->standard);
    append_words(columns.optional, layout->extensions);
  }
  return columns;
}

bool is_required_gtfs_file(std::string_view file) {
  return std::ranges::find(kRequiredGtfsFiles, file) != kRequiredGtfsFiles.end();
}

}  // namespace chepiao
