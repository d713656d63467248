#include "server/connections/section_store.h"

#include <cstdint>
#include <span>
#include <string>
#include <utility>

#include <boost/json/serialize.hpp>

#include "platform/base/bytes.h"
#include "platform/base/failure.h"
#include "platform/crypto/rotated_keys.h"
#include "platform/db/values.h"
#include "platform/text/json_members.h"

namespace chepiao::app::connections {
namespace {

cell cell_of(section_id id) {
  return {"connections.settings", std::to_underlying(id)};
}

}  // namespace

stored_sections read_sections(sql::connection& db, cipher const& keys) {
  auto out = stored_sections{};
  for (auto rows = db.prepare("SELECT section, settings FROM connections"); rows.step();) {
    auto number = std::int64_t{};
    read_row(rows, number);
    auto const id = static_cast<section_id>(number);
    auto& values = out[id];
    try {
      auto const object =
          parse_object(keys.open(rows.blob(1), cell_of(id))).value_or(boost::json::object{});
      for (auto const& each : object) {
        values.emplace(std::string{each.key()}, string_at(object, each.key()));
      }
    } catch (corrupt_bytes const& e) {
      report_failure("decrypting the go-live settings", e);
    }
  }
  return out;
}

stored_sections read_sections(sql::connection& db, key_ring const& keys, rng& random) {
  auto const rotations = std::span{keys.ciphers}.first(keys.ciphers.size() - 1);
  return read_sections(db, cipher{rotated_keys(back_office_store().key(keys), rotations), random});
}

stored_sections section_store::load() const {
  return records.read([this](sql::connection& db) { return read_sections(db, keys); });
}

void section_store::write(stored_sections const& changed) const {
  records.write([&](sql::connection& db) {
    db.query_text("PRAGMA secure_delete = ON");
    for (auto const& [id, values] : changed) {
      auto const number = std::int64_t{std::to_underlying(id)};
      run_once(db, "DELETE FROM connections WHERE section = ?", number);
      if (values.empty()) continue;
      auto object = boost::json::object{};
      for (auto const& [name, value] : values) {
        object[name] = value;
      }
      run_once(db, "INSERT INTO connections VALUES (?, ?)", number,
               keys.seal(boost::json::serialize(object), cell_of(id)));
    }
  });
}

}  // namespace chepiao::app::connections
