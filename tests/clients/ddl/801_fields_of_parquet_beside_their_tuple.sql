-- A field of a struct that its tuple has not fills the column of its name.
SET param_data = 'UEFSMRUAFRQVFCwVAhUAFQYVBhwAAAACAAAAAgIBAAAAFQAVFBUULBUCFQAVBhUGHAAAAAIAAAACAgIAAAAVABUUFRQsFQIVABUGFQYcAAAAAgAAAAIDAwAAABUAFRQVFCwVAhUAFQYVBhwAAAACAAAAAgMEAAAAFQQZfDUAGAZzY2hlbWEVAgA1AhgBYRUGABUCJQIYAWklHkysEwgRAAAAFQIlAhgBaiUeTKwTCBEAAAA1AhgBdBUEABUCJQIYAXglHkysEwgRAAAAFQIlAhgBeSUeTKwTCBEAAAAWAhkcGUwmABwVAhklBgAZKAFhAWkVABYCFjoWOiYISRwVABUAFQIAPCkGGTYAAAIAAAAmABwVAhklBgAZKAFhAWoVABYCFjoWOiZCSRwVABUAFQIAPCkGGTYAAAIAAAAmABwVAhklBgAZOAFhAXQBeBUAFgIWOhY6JnxJHBUAFQAVAgA8KQYZRgAAAAIAAAAmABwVAhklBgAZOAFhAXQBeRUAFgIWOhY6JrYBSRwVABUAFQIAPCkGGUYAAAACAAAAFugBFgImCBboAQAoIHBhcnF1ZXQtY3BwLWFycm93IHZlcnNpb24gMjYuMC4xGUwcAAAcAAAcAAAcAAAAYgEAAFBBUjE=';
SELECT * FROM format(Parquet, 'a Tuple(j Int8), `a.i` Int8', base64Decode({data:String}));
SELECT * FROM format(Parquet, '`a.i` String, `a.none` Int8, a Tuple(j Int8)', base64Decode({data:String}));
SELECT * FROM format(Parquet, 'a Tuple(t Tuple(x Int8)), `a.t.y` Int8, `a.j` Int8', base64Decode({data:String}));
SELECT * FROM format(Parquet, '`a.t` Tuple(x Int8), `a.t.y` Int8', base64Decode({data:String}));
SELECT * FROM format(Parquet, 'a Tuple(i Int8), `a.t` Tuple(y Int8)', base64Decode({data:String}));
