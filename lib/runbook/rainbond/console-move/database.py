# Copies a Rainbond console's database as JSON lines. Runs in the console's container, on Python 3.6 or later.
# Rainbond's own restore merges into existing rows: 5.17 fails on a conflict, and 6.x silently skips the row.
import base64
import json
import os
import re
import socket
import sqlite3
import sys
from urllib.parse import urlsplit

env = os.environ.get
home = env('HOME_DIR', '/app')
mysql = env('DB_TYPE') == 'mysql'
placeholder = '%s' if mysql else '?'


def connect():
    if not mysql:
        return sqlite3.connect('file:{}/db.sqlite3?mode=rw'.format(env('DATA_DIR', home + '/data')), 20, isolation_level=None, uri=True)
    try:
        import MySQLdb as driver
    except ImportError:
        import pymysql as driver
    return driver.connect(
        host=env('MYSQL_HOST') or '127.0.0.1',
        port=int(env('MYSQL_PORT') or 3306),
        user=env('MYSQL_USER') or 'root',
        passwd=env('MYSQL_PASS', ''),
        db=env('MYSQL_DB') or 'console',
        charset='utf8mb4',
        # SQLite ignores column lengths, and without strict mode MySQL would truncate such values.
        init_command="SET sql_mode = 'STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO', foreign_key_checks = 0",
    )


def query(statement, *values):
    cursor = database.cursor()
    cursor.execute(statement, values)
    return cursor


def tables():
    names = query('SHOW TABLES' if mysql else "SELECT name FROM sqlite_master WHERE type = 'table'")
    # The cloud adaptor exports its own tables.
    return sorted(name for (name,) in names if not re.match('django_migrations$|sqlite_|adaptor_', name))


def columns(table):
    return [column[0] for column in query(f'SELECT * FROM `{table}` LIMIT 0').description]


def identity():
    """Recognizes a MySQL database under any address. Host names alone aren't unique."""
    if not mysql:
        return None
    server = query("SHOW VARIABLES WHERE Variable_name IN ('hostname', 'port', 'server_uuid')").fetchall()
    return str([server, query('SELECT DATABASE(), MIN(applied) FROM django_migrations').fetchall()])


def encode(value):
    return {'base64': base64.b64encode(value).decode()} if isinstance(value, bytes) else str(value)


def dump():
    print(json.dumps({'database': identity()}))
    for table in tables():
        rows = query(f'SELECT * FROM `{table}` ORDER BY 1').fetchall()
        print(json.dumps({'table': table, 'columns': columns(table), 'rows': len(rows)}))
        for row in rows:
            print(json.dumps(row, default=encode))
    print('"end"')


def read():
    line = sys.stdin.readline()
    if not line.endswith('\n'):
        sys.exit('The database export is incomplete, so nothing was imported. Retry the step')
    return json.loads(line)


def load_table(table, names, rows):
    known = {name.lower() for name in columns(table)}
    used = [index for index, name in enumerate(names) if name.lower() in known]
    for name in names:
        if name.lower() not in known:
            print(f'Skipped column {table}.{name}, which this Rainbond release does not use')
    fields = ', '.join(f'`{names[index]}`' for index in used)
    insert = 'INSERT INTO `{}` ({}) VALUES ({})'.format(table, fields, ', '.join([placeholder] * len(used)))
    query(f'DELETE FROM `{table}`')
    for number, row in enumerate(rows, 1):
        values = [base64.b64decode(value['base64']) if isinstance(value, dict) else value for value in row]
        try:
            query(insert, *(values[index] for index in used))
        except database.DatabaseError as error:
            # Values and text keys can be secrets.
            reason = re.sub(r"(?s)'.*' for ", 'for ', str(error.args[-1]))
            which = f'{names[0]} {row[0]}' if isinstance(row[0], int) else f'row {number}'
            sys.exit(f'Cannot import table {table}, {which}: {reason}. Correct it in the old console, then retry')


def use_region_service():
    """Slipway's firewall closes the entry address's region port to pods."""
    with open(home + '/region/ssl/ca.pem') as file:
        authority = file.read().split()
    for key, name, certificate in query('SELECT ID, region_name, ssl_ca_cert FROM region_info').fetchall():
        if (certificate or '').split() == authority:
            query(f'UPDATE region_info SET url = {placeholder} WHERE ID = {placeholder}', env('REGION_URL'), key)
            print('Region {} is this cluster, and now uses {}'.format(json.dumps(name), env('REGION_URL')))


def load():
    source = read()['database']
    if source and source == identity():
        sys.stdin.read()
        print('Both consoles use the same database, so no rows are copied')
        return
    known = tables()
    total = 0
    for header in iter(read, 'end'):
        rows = [read() for _ in range(header['rows'])]
        if header['table'] in known:
            load_table(header['table'], header['columns'], rows)
            total += len(rows)
        elif rows:
            print('Skipped table {}, which this Rainbond release does not use'.format(header['table']))
    use_region_service()
    database.commit()
    print(f'Imported {total} rows')


def regions():
    for name, url in query('SELECT region_name, url FROM region_info').fetchall():
        try:
            address = urlsplit(url)
            socket.create_connection((address.hostname, address.port or address.scheme), 5).close()
        except (OSError, ValueError) as error:
            print(f'Warning: the new console cannot reach region {json.dumps(name)} ({error}). Check its API address in Rainbond')


database = connect()
query('BEGIN')
{'dump': dump, 'load': load, 'regions': regions}[sys.argv[1]]()
